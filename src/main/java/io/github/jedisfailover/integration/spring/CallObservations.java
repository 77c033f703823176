package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.topology.NodeAddress;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Records each call as a Micrometer observation, with Lettuce's span names and tags. */
@NullMarked
final class CallObservations implements CallObserver {
  private static final String NAME = "jedis.failover.command";
  private static final String NONE = "none";
  private static final KeyValue SYSTEM = KeyValue.of("db.system", "redis");
  private static final KeyValue TRANSPORT = KeyValue.of("net.transport", "IP.TCP");

  /** Redis' own error prefixes. The first word of a script's error could be a key. */
  private static final Set<String> ERRORS =
      Set.of(
          """
          BUSY BUSYGROUP BUSYKEY CLUSTERDOWN ERR EXECABORT INVALIDOBJ IOERR LOADING MASTERDOWN
          MISCONF NOAUTH NOGROUP NOPERM NOPROTO NOREPLICAS NOSCRIPT NOTBUSY OOM READONLY UNBLOCKED
          UNKILLABLE WRONGPASS WRONGTYPE
          """
              .split("\\s+"));

  private final Supplier<ObservationRegistry> registry;

  CallObservations(Supplier<ObservationRegistry> registry) {
    this.registry = registry;
  }

  @Override
  public Call begin(String client, int database, String operation, int batchSize) {
    Observation observation =
        Observation.createNotStarted(NAME, () -> context(operation), registry.get());
    if (observation.isNoop()) {
      return Call.IGNORED;
    }
    observation.start();
    return result -> stop(observation, result);
  }

  private static Observation.Context context(String operation) {
    SenderContext<Object> context = new SenderContext<>((carrier, key, value) -> {}, Kind.CLIENT);
    context.setRemoteServiceName("Redis");
    context.setContextualName(operation.toLowerCase(Locale.ROOT));
    context.addLowCardinalityKeyValue(SYSTEM);
    context.addLowCardinalityKeyValue(TRANSPORT);
    context.addLowCardinalityKeyValue(KeyValue.of("db.operation", operation));
    return context;
  }

  /** Each tag always has a value, because Prometheus requires the same labels on every series. */
  private static void stop(Observation observation, Result result) {
    NodeAddress node = result.node();
    String error = NONE;
    if (result.failure() != null) {
      String prefix = result.errorPrefix();
      error = ERRORS.contains(prefix) ? prefix : result.failure().getClass().getName();
      observation.error(new RedisCallException(error));
    }
    observation
        .lowCardinalityKeyValue("net.sock.peer.addr", node == null ? NONE : node.host())
        .lowCardinalityKeyValue(
            "net.sock.peer.port", node == null ? NONE : Integer.toString(node.port()))
        .lowCardinalityKeyValue("error.type", error)
        .stop();
  }

  /** Replaces the call's exception, because an error from Redis can quote keys and values. */
  private static final class RedisCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RedisCallException(String type) {
      super(type, null, false, false);
    }
  }
}
