package io.github.jedisfailover.docs;

import io.github.jedisfailover.RedisFailoverClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Properties;

/** Declares the variables that the documentation's Java examples expect the reader to provide. */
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

  /** The HTTP response of a service. */
  public interface HttpReply {
    void header(String name, String value);
  }
}
