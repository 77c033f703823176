package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Warns once per JVM if its DNS cache hides the new address of a node for long. */
@NullMarked
final class DnsCacheWarning {
  private static final Log log = Log.of(DnsCacheWarning.class);
  private static final AtomicBoolean CHECKED = new AtomicBoolean();
  private static final int DEFAULT_SECONDS = 30;
  private static final int ACCEPTABLE_SECONDS = 10;

  private DnsCacheWarning() {}

  static void check(List<NodeAddress> nodes) {
    if (nodes.stream().anyMatch(DnsCacheWarning::canMove) && !CHECKED.getAndSet(true)) {
      text(Security::getProperty, System::getProperty)
          .ifPresent(
              text ->
                  log.warn(
                      "'nodes' has host names, and this JVM caches {}. A node that returns at a new address can stay unreachable for that time. Put networkaddress.cache.ttl=1 and networkaddress.cache.negative.ttl=1 into a file, and start the JVM with -Djava.security.properties=FILE",
                      text));
    }
  }

  private static boolean canMove(NodeAddress node) {
    return !IpText.isIp(node.host()) && !"localhost".equals(node.host());
  }

  /** As in the JDK, a security property takes precedence over its system property. */
  static Optional<String> text(
      UnaryOperator<@Nullable String> security, UnaryOperator<@Nullable String> system) {
    for (String key : List.of("ttl", "negative.ttl")) {
      boolean positive = "ttl".equals(key);
      int seconds =
          number(security.apply("networkaddress.cache." + key))
              .or(() -> number(system.apply("sun.net.inetaddr." + key)))
              .orElse(positive ? DEFAULT_SECONDS : 0);
      if (seconds < 0 || seconds > ACCEPTABLE_SECONDS) {
        return Optional.of(
            (positive ? "their addresses " : "failed lookups ")
                + (seconds < 0 ? "forever" : "for " + seconds + " s"));
      }
    }
    return Optional.empty();
  }

  private static Optional<Integer> number(@Nullable String value) {
    try {
      return Optional.ofNullable(value).map(Integer::valueOf);
    } catch (NumberFormatException e) {
      return Optional.empty(); // The JDK ignores such a value too.
    }
  }
}
