package io.github.jedisfailover.internal.base.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the URI forms that users are likely to type. No connection is opened. */
class SettingUriTest {
  private static ResolvedConfig config(Map<String, String> values) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(values);
    return named.build();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REDIS+FAILOVER://a                      | {nodes=a:6379}
          redis+failover://a/                     | {nodes=a:6379}
          redis+failover://a/0/                   | {database=0, nodes=a:6379}
          redis+failover://a/1/?quorum=2&         | {database=1, nodes=a:6379, quorum=2}
          redis+failover://[::1]                  | {nodes=[::1]:6379}
          redis+failover://app@a?password=p       | {nodes=a:6379, password=p, user=app}
          redis://a:7000/2                        | {database=2, nodes=a:7000}
          redis://p@a                             | {nodes=a:6379, password=p}
          rediss://app:p@a                        | {nodes=a:6379, password=p, tls=true, user=app}
          redis-sentinel://h:26379/0#mymaster     | {database=0, masterName=mymaster, sentinels=h:26379}
          redis-sentinel://p@s,t?readFrom=any#one | {masterName=one, password=p, readFrom=any, sentinels=s:26379,t:26379}
          rediss-sentinel://s#one                 | {masterName=one, sentinelTls=true, sentinels=s:26379, tls=true}
          """)
  void parsesASupportedUriIntoSettings(String uri, String settings) {
    assertThat(new TreeMap<>(SettingUri.parse(uri))).hasToString(settings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {" redis+failover://a,b \n", "redis+failover://a, b", "\uFEFFredis+failover://a,b"})
  void whiteSpaceIsIgnored(String uri) {
    assertThat(config(SettingUri.parse(uri)).nodes()).hasToString("[a:6379, b:6379]");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {"a,b+c&d=e f\u00e4 | a,b+c&d=e f\u00e4", "%40%23%25%2F%3F%3A%C3%A4 | @#%/?:\u00e4"})
  void aPasswordArrivesUnchanged(String written, String password) {
    assertThat(SettingUri.parse("redis+failover://:" + written + "@a"))
        .containsEntry("password", password);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@", "#", "%", "/", "?", ":"})
  void aReservedCharacterInAPasswordIsExplained(String character) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingUri.parse("redis+failover://u:top" + character + "secret@a"))
        .withMessageMatching(".*(Percent-encode the characters|Write %25).*")
        .withMessageNotContaining("top")
        .withMessageNotContaining("secret");
  }

  @Test
  void aPasswordWithoutItsColonIsExplained() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> config(SettingUri.parse("redis+failover://secret@a")))
        .withMessageContaining(":password@host for the default user")
        .withMessageNotContaining("secret");
  }

  @Test
  void aFragmentIsExplained() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingUri.parse("redis+failover://a/0#orders"))
        .withMessageContaining("masterName=");
  }

  @Test
  void otherSettingsOverrideTheUri() {
    ResolvedConfig config =
        config(
            Map.of(
                "uri", "redis+failover://app:old@a?masterName=orders&callTimeout=3s",
                "password", "new",
                "preset", "fastFailover"));
    assertThat(config.masterName()).isEqualTo("orders");
    assertThat(config.clientConfig().getUser()).isEqualTo("app");
    assertThat(config.clientConfig().getPassword()).isEqualTo("new");
    assertThat(config.callTimeout()).as("the preset comes first").hasSeconds(3);
  }
}
