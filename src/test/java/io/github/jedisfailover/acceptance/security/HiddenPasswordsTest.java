package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.Setting;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.internal.monitor.listener.acl.Users;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.sentinel.conf.ConfException;
import io.github.jedisfailover.internal.program.sentinel.conf.ConfReader;
import io.github.jedisfailover.internal.program.sentinel.conf.option.UncheckedSurroundings;
import io.github.jedisfailover.testsupport.RandomPassword;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/**
 * No error shows a part of a password, however it was given. No input opens a connection. The test
 * for Spring's properties is {@code HiddenPropertiesTest}.
 */
@Tag("random")
class HiddenPasswordsTest {
  private static final Seeds SEEDS = Seeds.simulation(60, 600);
  private static final Seeds COMMAND_LINES = Seeds.simulation(10, 100);
  private static final MonitorConfig MONITOR = MonitorConfig.builder().build();

  @Test
  void buildersAndPoolsRejectAnAddressWithAPassword() {
    SEEDS.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          for (String address : password.addresses()) {
            List<ThrowingCallable> calls =
                List.of(
                    () -> RedisFailover.builder().nodes(address),
                    () -> RedisFailover.builder().sentinels(address),
                    () -> FailoverConfig.builder().nodes("127.0.0.1:1", address),
                    () -> MonitorConfig.builder().voters(address),
                    () -> MonitorConfig.builder().listen(address),
                    () -> NodeAddress.parse(address),
                    () -> new JedisFailoverPool("m", Set.of(address), MONITOR).close(),
                    () -> poolAt(new HostAndPort(address, 1)));
            for (ThrowingCallable call : calls) {
              Throwable error = catchThrowable(call);
              assertThat(error).as(address).isInstanceOf(IllegalArgumentException.class);
              password.isNotIn(error);
            }
          }
        });
  }

  private static void poolAt(HostAndPort node) {
    new JedisFailoverPool(
            "m",
            Set.of(node),
            new GenericObjectPoolConfig<>(),
            DefaultJedisClientConfig.builder().build(),
            MONITOR)
        .close();
  }

  @Test
  void aUriDoesNotTakeTheEndOfAPasswordForTheMastersName() {
    for (String comma : List.of(",", ", ")) {
      String uri = "redis-sentinel://127.0.0.1:1" + comma + "password=a@b#top secret";

      assertThat(catchThrowable(() -> RedisFailover.builder().uri(uri)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void aUriWithAnAmpersandInItsLoginMayNameTheMaster() {
    assertThat(SettingUri.parse("redis-sentinel://:my&Pass1@compass:26379#orders"))
        .containsEntry("password", "my&Pass1")
        .containsEntry("masterName", "orders");
  }

  @Test
  void aHostHasNoAtSign() {
    assertThat(catchThrowable(() -> new NodeAddress("app:secret@host", 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void aUriIsAcceptedOrRejectedWithoutItsPassword() {
    SEEDS.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          for (String uri : password.uris()) {
            password.isNotIn(catchThrowable(() -> RedisFailover.builder().uri(uri)));
          }
        });
  }

  @Test
  void noSettingOfAMapOrOfPropertiesShowsAConnectionString() {
    SEEDS.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          for (Setting setting : NamedSettings.table()) {
            String value = password.any(password.connectionStrings());
            Properties properties = new Properties();
            properties.put("redis." + setting.name(), value);
            password.isNotIn(errorOf(Map.of(setting.name(), value)));
            password.isNotIn(
                catchThrowable(() -> RedisFailover.builder().settings(properties, "redis.")));
          }
        });
  }

  @Test
  void aMisspeltOrMisplacedSecretIsRejectedWithoutItsValue() {
    SEEDS.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          String text = password.text();
          for (Map<String, ?> settings :
              List.<Map<String, ?>>of(
                  Map.of("pasword", text),
                  Map.of("password:" + text, "x"),
                  Map.of("password", Map.of(text, "x")))) {
            Throwable error = errorOf(settings);
            assertThat(error).hasMessageStartingWith("unknown setting");
            password.isNotIn(error);
          }
        });
  }

  private static Throwable errorOf(Map<String, ?> settings) {
    return catchThrowable(() -> RedisFailover.builder().settings(settings));
  }

  @Test
  void theCommandLineRejectsArgumentsAndVariablesWithoutTheirPassword() {
    COMMAND_LINES.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          String text = password.text();
          String address = password.any(password.addresses());
          String uri = password.any(password.connectionStrings());
          for (List<String> arguments :
              List.of(
                  List.of(uri),
                  List.of("status", text),
                  List.of("status", "-a", text),
                  List.of("status", "-p" + text),
                  List.of("status", "--password:" + text),
                  List.of("status", "--ask-password=" + text),
                  List.of("status", "--password-file", text),
                  List.of("status", "--nodes", "--uri=" + uri),
                  List.of("status", password.any(List.of("-n", "-s", "--watch")), address),
                  List.of("doctor", password.any(List.of("--fail-on", "--ignore")), uri),
                  List.of("promote", address, "-n", "127.0.0.1:1"),
                  List.of("monitor", "--set", password.any(List.of("", "nodes=")) + address),
                  List.of("monitor", "--config", uri))) {
            password.isNotIn(rejection(Map.of(), arguments.toArray(String[]::new)));
          }
          for (String given : password.uris()) {
            Map<String, String> environment = Map.of("JEDIS_FAILOVER_URI", given + "&nosuch=1");
            password.isNotIn(rejection(environment, "status"));
          }
        });
  }

  /** No file has three valid nodes, so the monitor never starts. */
  @Test
  void theCommandLineRejectsFilesWithoutTheirPassword(@TempDir Path directory) {
    COMMAND_LINES.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          String text = password.text();
          String address = password.any(password.addresses());
          for (String line :
              List.of(
                  "nodes: " + address,
                  "nodes: [" + address + "]",
                  "uri: " + password.any(password.uris()) + "&nosuch=1",
                  "pasword: " + text,
                  "password: \"" + text,
                  "password: {" + text + ": x}",
                  "password:" + text + ": x",
                  "preset: standard\n  password: " + text,
                  "nodes: ${ADDRESS}")) {
            for (String name : List.of("monitor.yml", "monitor.properties")) {
              Path file = Files.writeString(directory.resolve(name), line);
              password.isNotIn(
                  rejection(Map.of("ADDRESS", address), "monitor", "--config", file.toString()));
            }
          }
        });
  }

  private static String rejection(Map<String, String> environment, String... arguments) {
    Printed printed = Printed.here(environment, arguments);
    assertThat(printed.status()).as("%s: %s", List.of(arguments), printed).isEqualTo(Exit.USAGE);
    return printed.out() + printed.err();
  }

  @Test
  void sentinelConfAndAclUsersAreRejectedWithoutTheirPassword() {
    SEEDS.run(
        seed -> {
          RandomPassword password = new RandomPassword(seed);
          String text = password.text();
          for (String line :
              List.of(
                  "requirepass " + text + " more",
                  "requirepass \"" + text,
                  "requirpass " + text.replace(".", ""),
                  "requirepass=" + text,
                  "sentinel auth-pass nosuch " + text,
                  "sentinel resolve-hostnames yes\nsentinel monitor m app:" + text + "@h 1 1",
                  "sentinel announce-ip app:" + text + "@h",
                  "user app >" + text + " on ~* nosuch")) {
            ConfException error =
                catchThrowableOfType(
                    ConfException.class,
                    () -> ConfReader.read(line, "", new UncheckedSurroundings("/")));
            assertThat(error).as(line).isNotNull();
            password.isNotIn(error);
            password.isNotIn(error.render("7.0.15"));
          }
          Throwable error = catchThrowable(() -> Users.read("f", List.of("user app >a +" + text)));
          assertThat(error).isNotNull();
          password.isNotIn(error);
        });
  }
}
