package io.github.jedisfailover.internal.client.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/** Checks that the manual's table "Failure types" matches the code. */
class FailureTableTest {
  private static final Pattern SERVERS_WORD = Pattern.compile("`([A-Z]{3,})`");

  private final List<String> lines;

  FailureTableTest() throws IOException {
    lines = Files.readAllLines(Path.of("src/site/markdown/reference/client-details.md"));
  }

  private List<String> row(String first) {
    String line = lines.stream().filter(l -> l.startsWith("| " + first)).findFirst().orElseThrow();
    String[] cells = line.split("\\|");
    return Arrays.stream(cells, 2, cells.length).map(String::strip).toList();
  }

  @Test
  void eachKindOfFailureHasItsColumn() {
    List<String> kinds = Arrays.stream(NodeFault.values()).map(FailureTableTest::heading).toList();
    assertThat(row("| Node down")).isEqualTo(kinds);
  }

  private static String heading(NodeFault kind) {
    return switch (kind) {
      case GONE -> "Node down or demoted";
      case SLOW -> "Node slow";
      case FULL -> "Pool full";
      case OWN -> "Command error";
    };
  }

  @Test
  void theDocumentedEffectsOnReadsAndMonitorsMatchTheCode() {
    assertThat(row("Reads avoid"))
        .isEqualTo(Arrays.stream(NodeFault.values()).map(t -> t.trips ? "yes" : "no").toList());
    assertThat(row("Monitors check"))
        .isEqualTo(Arrays.stream(NodeFault.values()).map(t -> t.hints ? "yes" : "no").toList());
  }

  @Test
  void eachDocumentedErrorCodeIsInTheColumnOfItsFailureType() {
    List<String> seenBy = row("Symptom");
    for (NodeFault kind : NodeFault.values()) {
      assertThat(SERVERS_WORD.matcher(seenBy.get(kind.ordinal())).results())
          .extracting(word -> new JedisDataException(word.group(1) + " and more"))
          .allSatisfy(e -> assertThat(FailureClassifier.trouble(e)).isEqualTo(kind));
    }
    assertThat(seenBy.get(0)).contains("READONLY");
    assertThat(seenBy.get(1)).contains("BUSY");
  }
}
