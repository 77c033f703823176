package io.github.jedisfailover.internal.client.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

class MasterOnlyChannelsTest {
  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE, __keyevent@0__:expired, true",
    "SUBSCRIBE, orders, false",
    "PSUBSCRIBE, __keyspace@*__:cart:*, true",
    "PSUBSCRIBE, __key*, true",
    "PSUBSCRIBE, *, true",
    "PSUBSCRIBE, _*, true",
    "PSUBSCRIBE, orders.*, false",
    "UNSUBSCRIBE, __keyevent@0__:expired, false",
    "PING, __keyevent@0__:expired, false",
  })
  void subscriptionsThatMayMatchKeyspaceNotificationsRequireTheMaster(
      Command command, String channel, boolean master) {
    CommandArguments said = new CommandArguments(command).add("news").add(channel);
    assertThat(MasterOnlyChannels.isAskedFor(said)).isEqualTo(master);
  }
}
