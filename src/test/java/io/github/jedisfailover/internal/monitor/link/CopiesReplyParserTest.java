package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CopiesReplyParserTest {
  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void parsesAValidReply() {
    List<Object> reply =
        List.of(
            1L,
            7L,
            bytes("abc"),
            List.of(bytes("10.0.0.2"), bytes("6379"), bytes("::1"), bytes("1")),
            List.of(bytes("run")));
    Set<NodeAddress> attached =
        Set.of(new NodeAddress("10.0.0.2", 6379), new NodeAddress("::1", 1));
    assertThat(CopiesReplyParser.parse(reply))
        .isEqualTo(new SyncReplicaReport(1, 7, "abc", attached, Set.of("run")));
  }

  @Test
  @Tag("random")
  void randomRepliesDoNotThrowAndIncompleteRepliesYieldNoReport() {
    Seeds.fuzz(20_000)
        .run(
            seed -> {
              Object reply = any(new Random(new SplittableRandom(seed).nextLong()), 3);
              assertThatCode(() -> CopiesReplyParser.parse(reply))
                  .as("%s", reply)
                  .doesNotThrowAnyException();
            });
    assertThat(CopiesReplyParser.parse(null)).isEqualTo(SyncReplicaReport.NONE);
    assertThat(CopiesReplyParser.parse(List.of(1L, 7L))).isEqualTo(SyncReplicaReport.NONE);
  }

  private static Object any(Random random, int depth) {
    return switch (random.nextInt(depth > 0 ? 5 : 3)) {
      case 0 -> random.nextLong();
      case 1 -> bytes(random.nextBoolean() ? "6379" : "h");
      case 2 -> null;
      default -> {
        List<Object> parts = new ArrayList<>();
        int size = depth == 3 ? 5 : random.nextInt(5);
        for (int i = 0; i < size; i++) {
          parts.add(any(random, depth - 1));
        }
        yield parts;
      }
    };
  }
}
