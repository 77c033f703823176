package io.github.jedisfailover.docs;

import io.github.jedisfailover.RedisFailoverClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Properties;

/** What the Java of the pages uses without saying where it comes from: a reader has his own. */
public abstract class Given {
  protected RedisFailoverClient redis;
  protected RedisFailoverClient client;

  protected Properties properties;
  protected MeterRegistry registry;
  protected OpenTelemetry openTelemetry;

  protected HttpReply response;
  protected String header;
  protected String key;
  protected String v;

  /** What a service sends back. */
  public interface HttpReply {
    void header(String name, String value);
  }
}
