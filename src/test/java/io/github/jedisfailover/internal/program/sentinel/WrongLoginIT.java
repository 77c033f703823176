package io.github.jedisfailover.internal.program.sentinel;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testsupport.RealSentinel;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the node flags that a monitor reports while it has the wrong password. Redis Sentinel is
 * checked too if it is installed.
 */
class WrongLoginIT {
  @TempDir private Path directory;

  @Test
  void nodesAreFlaggedDisconnectedUntilThePasswordIsCorrected() {
    int real = RealSentinel.version().isPresent() ? 1 : 0;
    String login = "sentinel auth-pass m secret";
    try (MixedGroup group = MixedGroup.start(real, directory, Access.password("secret"), login)) {
      for (SentinelMember member : group.members()) {
        member.set(Map.of("auth-pass", "wrong"));
        await(member + " is locked out")
            .until(() -> flags(member).allMatch(f -> f.contains("disconnected")));
        member.set(Map.of("auth-pass", "secret"));
        await(member + " is back")
            .until(() -> flags(member).allMatch(f -> f.equals("master") || f.equals("slave")));
      }
    }
  }

  private static Stream<String> flags(SentinelMember member) {
    return Stream.concat(Stream.of(member.master()), member.replicas().stream())
        .map(node -> node.get("flags"));
  }
}
