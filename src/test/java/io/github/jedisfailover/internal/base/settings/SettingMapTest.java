package io.github.jedisfailover.internal.base.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No property is dropped silently. */
class SettingMapTest {
  private static Properties file(String text, Charset saved, Charset read) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(new String(("\uFEFF" + text).getBytes(saved), read)));
    return properties;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1", "US-ASCII"})
  void aByteOrderMarkDropsNoSetting(Charset read) throws IOException {
    assertThat(
            SettingMap.of(file("redis.masterName=orders\nredis.quorum=2", UTF_8, read), "redis."))
        .isEqualTo(Map.of("masterName", "orders", "quorum", "2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# a comment", "! a comment", " # a comment", "", "masterName=first"})
  void theFirstLineKeepsItsMeaning(String line) throws IOException {
    assertThat(SettingMap.of(file(line + "\nmasterName=orders", UTF_8, ISO_8859_1), ""))
        .isEqualTo(Map.of("masterName", "orders"));
  }

  @Test
  void anIndentedFirstSettingIsReported() throws IOException {
    Properties properties = file("  redis.masterName=orders", UTF_8, UTF_8);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingMap.of(properties, "redis."))
        .withMessageContaining("byte-order mark");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16IsReported(Charset saved) throws IOException {
    Properties properties = file("redis.masterName=orders\n", saved, ISO_8859_1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingMap.of(properties, "redis."))
        .withMessageContaining("saved as UTF-16");
  }

  @Test
  void valuesNeedNotBeStrings() {
    Properties properties = new Properties();
    properties.put("redis.quorum", 2);
    properties.put("redis.nodes", List.of("a", "b"));
    assertThat(SettingMap.of(properties, "redis."))
        .isEqualTo(Map.of("quorum", "2", "nodes", "a,b"));
  }
}
