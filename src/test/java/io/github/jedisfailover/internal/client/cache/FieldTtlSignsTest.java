package io.github.jedisfailover.internal.client.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static redis.clients.jedis.util.SafeEncoder.encode;
import static redis.clients.jedis.util.SafeEncoder.encodeMany;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldTtlSignsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db0:keys=1,expires=0,avg_ttl=0,subexpiry=0 | true",
        "db0:keys=1,expires=0,avg_ttl=0,keys_with_volatile_items=0 | true",
        "db0:keys=1,subexpiry=0 db1:keys=10,subexpiry=10 | false",
        "db0:keys=1,expires=0,avg_ttl=0 | false",
        "'' | false"
      })
  void everyDatabaseMustCountZero(String lines, boolean none) {
    assertThat(FieldTtlSigns.noneInServer(encode("# Keyspace\r\n" + lines.replace(" ", "\r\n"))))
        .isEqualTo(none);
  }

  @ParameterizedTest
  @CsvSource({
    "redis, 7.4.0, listpack, true",
    "redis, 8.8.0, listpack, true",
    "redis, 8.8.0, listpackex, false",
    "valkey, 9.1.0, listpack, true",
    "valkey, 9.1.0, hashtable, false",
    "valkey, 9.2.0, listpack, false",
    "valkey, 9.10.0, listpack, false",
    "redis, 7.2.4, listpack, false"
  })
  void onlyKnownServersHaveNoTtlsInAListpack(
      String server, String version, String encoding, boolean none) {
    List<byte[]> hello = List.of(encodeMany("server", server, "version", version));
    assertThat(FieldTtlSigns.noneInHash(hello, encode(encoding))).isEqualTo(none);
  }
}
