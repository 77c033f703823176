package io.github.jedisfailover.internal.client.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.ReplyStream;
import io.github.jedisfailover.testsupport.RandomReplies;
import io.github.jedisfailover.testsupport.RandomReplies.Sample;
import io.github.jedisfailover.testsupport.Seeds;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** The parser and the cache's prefetching must find the end of every reply. */
@Tag("random")
class NestedRepliesFuzzTest {
  private final List<Object> pushes = new ArrayList<>();

  private static InputStream input(String wire, int packetBytes) {
    return new ByteArrayInputStream(wire.getBytes(ISO_8859_1)) {
      @Override
      public synchronized int read(byte[] into, int offset, int length) {
        return super.read(into, offset, Math.min(length, packetBytes));
      }
    };
  }

  private ReplyStream stream(String wire, int packetBytes) {
    pushes.clear();
    return new ReplyStream(input(wire, packetBytes), MonotonicClock.SYSTEM, pushes::add);
  }

  @Test
  void eachReplyIsReadToItsEnd() {
    Seeds.fuzz(3000)
        .run(
            seed -> {
              RandomReplies random = RandomReplies.ofAllTypes(seed);
              List<Sample> samples = Stream.generate(random::next).limit(5).toList();
              String wire = samples.stream().map(Sample::wire).collect(Collectors.joining());
              ReplyStream stream = stream(wire, 1 + (int) (seed % 50));
              for (Sample sample : samples) {
                assertThat(RandomReplies.describe(stream.next())).isEqualTo(sample.expected());
              }
              assertThat(stream.position()).isEqualTo(wire.length());
              assertThat(pushes).hasSize(random.pushes());
            });
  }

  @Test
  @SuppressWarnings("deprecation") // Only this overload exists in all Jedis versions.
  void aReplyHasTheShapeThatJedisGivesIt() {
    Seeds.fuzz(3000)
        .run(
            seed -> {
              String wire = RandomReplies.readableByJedis(seed).next().wire();
              Object expected;
              try {
                expected = Protocol.read(new RedisInputStream(input(wire, 100)));
              } catch (JedisDataException e) {
                expected = e;
              }
              assertThat(RandomReplies.describe(stream(wire, 100).next()))
                  .isEqualTo(RandomReplies.describe(expected));
            });
  }

  @Test
  void anIncompleteReplyIsAConnectionFailure() {
    Seeds.fuzz(3000)
        .run(
            seed -> {
              String wire = RandomReplies.ofAllTypes(seed).next().wire();
              ReplyStream stream =
                  stream(wire.substring(0, new Random(seed).nextInt(wire.length())), 7);
              assertThatThrownBy(stream::next).isInstanceOf(JedisConnectionException.class);
            });
  }

  @Test
  void prefetchingFindsAReplyWithItsLastByte() {
    Seeds.fuzz(3000)
        .run(
            seed -> {
              String wire = RandomReplies.ofAllTypes(seed).next().wire();
              try (PrefetchedInput input = new PrefetchedInput(input(wire, 1))) {
                for (int bytes = 1; input.prefetch(); bytes++) {
                  assertThat(input.find(1)).isEqualTo(bytes == wire.length());
                }
              }
            });
  }

  @Test
  void theCacheFindsAnErrorAtAnyDepth() {
    Seeds.fuzz(3000)
        .run(
            seed -> {
              Sample sample = RandomReplies.readableByJedis(seed).next();
              assertThat(MissLoader.hasError(stream(sample.wire(), 100).next()))
                  .isEqualTo(sample.expected().contains("Exception"));
            });
  }

  @Test
  void theDepthOfAReplyIsNotLimitedByTheStack() {
    ReplyStream stream = stream("*1\r\n%1\r\n_\r\n".repeat(50_000) + ":1\r\n:2\r\n", 4096);
    assertThat(stream.next() instanceof List).isTrue();
    assertThat(stream.next()).isEqualTo(2L);
  }
}
