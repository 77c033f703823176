package io.github.jedisfailover.internal.monitor.election.register;

import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.damage;
import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.forEachSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each input comes from its seed. Use {@code -Dfuzz.inputs} and {@code -Dfuzz.first} for others.
 */
class RegisterFuzzTest {
  private static final List<String> OPERATOR_WORDS = List.of("", "ARM64-COW-BUG", "one:1 two");

  private static Register any(Random random) {
    return new Register(
        Register.Kind.READABLE,
        OPERATOR_WORDS.get(random.nextInt(OPERATOR_WORDS.size())),
        RandomRecords.id(random),
        RandomRecords.counter(random),
        RandomRecords.counter(random),
        random.nextInt(5) == 0 ? null : RandomRecords.any(random));
  }

  @Test
  @Tag("random")
  void aRegisterNeedsNoQuotesAndSurvivesTheRoundTrip() {
    forEachSeed(
        random -> {
          Register register = any(random);
          assertThat(register.text()).matches("[A-Za-z0-9_: -]+");
          assertThat(Register.parse(register.text())).isEqualTo(register);
        });
  }

  @Test
  @Tag("random")
  void aDamagedRegisterIsNeverTrusted() {
    forEachSeed(
        random -> {
          Register register = any(random);
          Register read = Register.parse(damage(register.text(), random));
          if (read.kind() == Register.Kind.READABLE) {
            assertThat(ownWord(read)).isEqualTo(ownWord(register));
          } else {
            assertThat(read.kind()).isIn(Register.Kind.BLANK, Register.Kind.DAMAGED);
            assertThat(read.runId()).isNotEqualTo(register.runId());
            assertThat(read.promised()).isZero();
            assertThat(read.record()).isNull();
          }
        });
  }

  @Test
  @Tag("random")
  void anyTextWithACorrectChecksumIsParsedWithoutAnException() {
    forEachSeed(
        random -> {
          String word = ownWord(any(random));
          String body = damage(word.substring(0, word.lastIndexOf(':')), random);
          CRC32 checksum = new CRC32();
          checksum.update(body.getBytes(StandardCharsets.UTF_8));
          Register read = Register.parse(body + ":" + Long.toHexString(checksum.getValue()));
          assertThat(read.promised() + 1).isPositive();
          if (read.kind() == Register.Kind.READABLE) {
            assertThat(Register.parse(read.text())).isEqualTo(read);
          }
        });
  }

  @Test
  void aUsualGroupFitsOnRedis6AndALargeOneOnLaterVersions() {
    assertThat(length(7)).isLessThanOrEqualTo(Register.MAX_LENGTH_BEFORE_7);
    assertThat(length(100)).isLessThanOrEqualTo(Register.MAX_LENGTH);
  }

  /** The length of the register of a healthy group whose nodes have host names. */
  private static int length(int count) {
    Random random = new Random(count);
    List<NodeAddress> nodes =
        Stream.generate(() -> RandomRecords.ipAddress(random)).distinct().limit(count).toList();
    Map<NodeAddress, NodeAddress> names = new HashMap<>();
    for (int i = 0; i < count; i++) {
      names.put(
          new NodeAddress("redis-" + i + ".redis.shop.svc.cluster.local", 6379), nodes.get(i));
    }
    ElectionRecord record = RandomRecords.healthy(nodes, names, random);
    return new Register(
            Register.Kind.READABLE, "", record.masterRunId(), 123_456, record.term(), record)
        .text()
        .length();
  }

  private static String ownWord(Register register) {
    return register.text().substring(register.operatorWords().length()).strip();
  }
}
