package io.github.jedisfailover.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NodeInfoTest {
  private static final List<String> VALUES =
      List.of(
          "", "0", "1", "-1", "up", "master", "slave", "ip=,port=x", "a,1,online", "keys=x", ":");

  @Test
  void missingFieldsAreReportedAsEmpty() {
    NodeInfo info = NodeInfo.NONE;
    assertThat(info.master() || info.replica() || info.linkUp()).isFalse();
    assertThat(info.syncing()).isEmpty();
    assertThat(info.offset()).isEmpty();
    assertThat(info.keys()).isEmpty();
    assertThat(info.masterAddress()).isEmpty();
  }

  @Test
  void parsesThePreviousReplicationIdOfAPromotedReplica() {
    NodeInfo info = NodeInfo.parse("master_replid2:ab12\r\nsecond_repl_offset:15\r\n");
    assertThat(info.formerHistory()).isEqualTo("ab12");
    assertThat(info.formerUntil()).hasValue(15);
    assertThat(NodeInfo.parse("master_replid2:0000").formerHistory()).isEmpty();
  }

  /** Valkey reports a compatible Redis version before its own version. */
  @Test
  void theValkeyVersionTakesPrecedenceOverTheRedisVersion() {
    NodeInfo valkey =
        NodeInfo.parse("redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.1\r\n");
    assertThat(valkey.version()).isEqualTo("8.1.1");
    assertThat(valkey.serverName()).isEqualTo("valkey");
    assertThat(valkey.release()).isEqualTo("valkey 8.1.1");
    NodeInfo redis = NodeInfo.parse("redis_version:7.0.15\r\n");
    assertThat(redis.serverName()).isEqualTo("redis");
    assertThat(redis.release()).isEqualTo("7.0.15");
  }

  /** Valkey 8.1.1 lists a replica twice during a full sync. The first line is its RDB channel. */
  @Test
  void anRdbChannelIsNotCountedAsAReplica() {
    NodeInfo info =
        NodeInfo.parse(
            """
            slave0:ip=127.0.0.1,port=46299,state=wait_bgsave,offset=0,lag=0,type=rdb-channel
            slave1:ip=127.0.0.5,port=46299,state=bg_transfer,offset=0,lag=0,type=main-channel
            """);
    assertThat(info.replicas())
        .extracting(NodeInfo.Replica::address)
        .containsExactly(new NodeAddress("127.0.0.5", 46299));
  }

  /** The input mixes valid and malformed fields in random order. */
  @Test
  @Tag("random")
  void parsesValidFieldsAmongMalformedOnes() {
    Seeds.fuzz(2_000)
        .run(
            seed -> {
              Random dice = new Random(seed);
              Map<String, String> good =
                  Map.of(
                      "role", "master",
                      "master_repl_offset", "" + dice.nextLong(),
                      "slave7",
                          "ip=10.0.0.7,port=6379,state=online,offset=12,lag=" + dice.nextInt(100),
                      "db3", "keys=" + dice.nextInt(1000) + ",expires=0");
              Map<String, String> fields = shuffled(good, dice);
              StringBuilder text = new StringBuilder("# Keyspace\r\n");
              fields.forEach((name, value) -> text.append(name + ":" + value + "\r\n"));

              NodeInfo info = NodeInfo.parse(text.toString());
              assertThat(info.fields()).containsExactlyEntriesOf(fields);
              assertThat(info.offset()).hasValue(Long.parseLong(good.get("master_repl_offset")));
              assertThat(info.replicas())
                  .filteredOn(r -> r.address().equals(new NodeAddress("10.0.0.7", 6379)))
                  .singleElement()
                  .satisfies(r -> assertThat(good.get("slave7")).endsWith("lag=" + r.lagSeconds()));
              assertThat(good.get("db3")).startsWith("keys=" + info.keys().orElseThrow() + ",");
              assertThat(info.after("role").fields())
                  .doesNotContainKey("role")
                  .hasSizeLessThan(fields.size());
            });
  }

  private static Map<String, String> shuffled(Map<String, String> good, Random dice) {
    Map<String, String> all = new LinkedHashMap<>(good);
    for (String name : List.of("slave0", "slave12", "db0", "slave_priority", "loading", "x y")) {
      all.put(name, VALUES.get(dice.nextInt(VALUES.size())));
    }
    List<String> names = new ArrayList<>(all.keySet());
    Collections.shuffle(names, dice);
    Map<String, String> shuffled = new LinkedHashMap<>();
    names.forEach(name -> shuffled.put(name, all.get(name)));
    return shuffled;
  }
}
