package io.github.jedisfailover.internal.monitor.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsCacheWarningTest {
  @ParameterizedTest
  @CsvSource({
    ",,10,their addresses for 30 s",
    "-1,1,1,their addresses forever",
    "x,60,1,their addresses for 60 s",
    "1,,60,failed lookups for 60 s"
  })
  void aLongCacheIsReported(String ttl, String system, String negative, String expected) {
    assertThat(text(ttl, system, negative).orElseThrow()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1,,1", ",1,10", "0,60,"})
  void aShortCacheIsNotReported(String ttl, String system, String negative) {
    assertThat(text(ttl, system, negative)).isEmpty();
  }

  private static Optional<String> text(String ttl, String system, String negative) {
    Map<String, String> values = new HashMap<>();
    values.put("networkaddress.cache.ttl", ttl);
    values.put("sun.net.inetaddr.ttl", system);
    values.put("networkaddress.cache.negative.ttl", negative);
    return DnsCacheWarning.text(values::get, values::get);
  }
}
