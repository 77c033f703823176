package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.doctor.Rule;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The note about the final snapshot fails no script, and its command works as printed. */
class FinalSnapshotNoteIT {
  @Test
  void theAdvisedCommandRemovesTheNote() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start("--appendonly", "yes");
      node.command("CONFIG", "SET", "save", "3600 1");

      Printed printed = doctor(node);
      assertThat(printed.out()).contains("NOTE final-snapshot");
      assertThat(printed.status()).isZero();

      Matcher advice = Pattern.compile("CONFIG SET (\\S+) (\\S+),").matcher(printed.out());
      assertThat(advice.find()).isTrue();
      node.command("CONFIG", "SET", advice.group(1), advice.group(2).replace("\"", ""));
      assertThat(doctor(node).out()).contains("nothing found");
    }
  }

  private static Printed doctor(RedisNode node) {
    String others =
        Arrays.stream(Rule.values())
            .map(Rule::code)
            .filter(code -> !"final-snapshot".equals(code))
            .collect(Collectors.joining(","));
    return Printed.here(
        "doctor", "--nodes=" + node, "--sample=0", "--fail-on=note", "--ignore=" + others);
  }
}
