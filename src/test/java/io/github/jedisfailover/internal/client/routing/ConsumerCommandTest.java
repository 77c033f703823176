package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.util.SafeEncoder;

class ConsumerCommandTest {
  @ParameterizedTest
  @CsvSource({
    "xack, s g 1-1, ACKNOWLEDGEMENT",
    "XACKDEL, s g IDS 1 1-1, ACKNOWLEDGEMENT",
    "XREADGROUP, BLOCK 0 GROUP g NOACK STREAMS NOACK >, PENDING_READ",
    "XREADGROUP, GROUP g STREAMS noack BLOCK 5 STREAMS s >, BLOCKING_NOACK_READ",
    "XREADGROUP, GROUP BLOCK 5 NOACK STREAMS BLOCK 0, OTHER",
    "XREADGROUP, GROUP g, OTHER",
    "XAUTOCLAIM, s g c 0 0, OTHER"
  })
  void namesOfGroupsAndStreamsAreNotOptions(String name, String arguments, ConsumerCommand kind) {
    CommandArguments command = new CommandArguments(() -> SafeEncoder.encode(name));
    assertThat(ConsumerCommand.of(command.addObjects((Object[]) arguments.split(" "))))
        .isEqualTo(kind);
  }
}
