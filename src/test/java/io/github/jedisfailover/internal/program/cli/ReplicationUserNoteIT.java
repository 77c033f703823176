package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.program.doctor.Rule;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The note about the replication user fails no script. */
class ReplicationUserNoteIT {
  /** The minus makes an address optional, so the server still listens only on loopback. */
  private static final String[] BIND = {"--bind", "127.0.0.1", "-10.255.255.1"};

  @Test
  void theNoteAppearsWithoutAUserAndNeverChangesTheExitStatus() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.start(BIND);
      RedisNode replica = servers.start(BIND);
      replica.replicaOf(master);
      await().until(() -> replica.isInSyncWith(master.address()));
      for (String severity : List.of("danger", "warning", "note")) {
        Printed printed = doctor(master, severity);
        assertThat(printed.out()).contains("NOTE replication-user-shared");
        assertThat(printed.status()).isZero();
      }

      for (RedisNode node : List.of(master, replica)) {
        node.command("ACL", "SETUSER", "shop", "on", ">secret", "+ping", "+replconf", "+psync");
        node.command("CONFIG", "SET", "masteruser", "shop");
        node.command("CONFIG", "SET", "masterauth", "secret");
      }
      assertThat(doctor(master, "note").out()).contains("nothing found");
    }
  }

  private static Printed doctor(RedisNode node, String failOn) {
    String others =
        Arrays.stream(Rule.values())
            .filter(rule -> rule != Rule.REPLICATION_USER_SHARED)
            .map(Rule::code)
            .collect(Collectors.joining(","));
    return Printed.here(
        "doctor", "--nodes=" + node, "--sample=0", "--fail-on=" + failOn, "--ignore=" + others);
  }
}
