package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;

/** The builders' {@code user(..)} and {@code password(..)}, alone and with the other sources. */
class BuilderCredentialsIT {
  private static final String DEFAULT_PASSWORD = "default-secret";
  private static final String APP_PASSWORD = " s3cr@t,%40=${x} ";

  private static RedisServers servers;
  private static RedisGroup group;

  @BeforeAll
  static void startServers() {
    servers = RedisServers.open(Access.password(DEFAULT_PASSWORD));
    group = servers.group(2);
    group
        .nodes()
        .forEach(
            node ->
                node.command(
                    "ACL", "SETUSER", "app", "on", ">" + APP_PASSWORD, "~*", "&*", "+@all"));
  }

  @AfterAll
  static void stopServers() {
    servers.close();
  }

  private static String nodes() {
    return group.nodes().stream()
        .map(node -> node.address().toString())
        .collect(Collectors.joining(", "));
  }

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder().nodes(nodes()).staticNodes();
  }

  private static JedisClientConfig config(String user, String password) {
    return DefaultJedisClientConfig.builder().user(user).password(password).build();
  }

  private static String userOf(RedisFailoverClient.Builder builder) {
    try (RedisFailoverClient client = builder.build()) {
      assertThat(client.dump()).doesNotContain("s3cr", DEFAULT_PASSWORD);
      CommandArguments whoAmI = new CommandArguments(Protocol.Command.ACL).add("WHOAMI");
      return client.executeCommand(new CommandObject<>(whoAmI, BuilderFactory.STRING));
    }
  }

  @Test
  void nodeElectionAndTheCallsUseThem() {
    RedisFailoverClient.Builder builder = RedisFailoverClient.builder().nodes(nodes());

    assertThat(userOf(builder.user("app").password(APP_PASSWORD))).isEqualTo("app");
  }

  @Test
  void theOtherBuildersHaveThem() {
    try (JedisFailoverPool pool =
            JedisFailoverPool.builder()
                .nodes(nodes())
                .staticNodes()
                .user("app")
                .password(APP_PASSWORD)
                .build();
        Jedis jedis = pool.getResource();
        RedisFailover failover =
            RedisFailover.builder()
                .nodes(nodes())
                .staticNodes()
                .user("app")
                .password(APP_PASSWORD)
                .build()) {
      assertThat(jedis.aclWhoAmI()).isEqualTo("app");
      assertThat(failover.clientConfig().getUser()).isEqualTo("app");
    }
  }

  @Test
  void aPasswordAloneBelongsToTheDefaultUser() {
    assertThat(userOf(builder().password(DEFAULT_PASSWORD))).isEqualTo("default");
  }

  @Test
  void eachOverridesItsFieldOfTheClientConfigInAnyOrder() {
    JedisClientConfig wrongPassword = config("app", "wrong");
    JedisClientConfig wrongUser = config("wrong", APP_PASSWORD);

    assertThat(userOf(builder().password(APP_PASSWORD).clientConfig(wrongPassword)))
        .isEqualTo("app");
    assertThat(userOf(builder().clientConfig(wrongPassword).password(APP_PASSWORD)))
        .isEqualTo("app");
    assertThat(userOf(builder().user("app").clientConfig(wrongUser))).isEqualTo("app");
    assertThat(userOf(builder().clientConfig(wrongUser).user("app"))).isEqualTo("app");
  }

  @Test
  void theLastOfSetterUriAndNamedSettingWins() {
    String uri = "redis+failover://default:" + DEFAULT_PASSWORD + "@" + nodes().replace(" ", "");
    Map<String, String> named = Map.of("user", "default", "password", DEFAULT_PASSWORD);

    assertThat(userOf(builder().uri(uri).user("app").password(APP_PASSWORD))).isEqualTo("app");
    assertThat(userOf(builder().settings(named).user("app").password(APP_PASSWORD)))
        .isEqualTo("app");
    assertThat(userOf(builder().user("app").password("wrong").uri(uri))).isEqualTo("default");
    assertThat(userOf(builder().user("app").password("wrong").settings(named)))
        .isEqualTo("default");
  }

  @Test
  void aUserNeedsAFixedPassword() {
    JedisClientConfig rotating =
        DefaultJedisClientConfig.builder()
            .credentialsProvider(() -> new DefaultRedisCredentials("app", APP_PASSWORD))
            .build();

    assertThatIllegalArgumentException()
        .isThrownBy(builder().user("app")::build)
        .withMessageStartingWith("password must be set when user is set");
    assertThatIllegalArgumentException()
        .isThrownBy(builder().user("app").clientConfig(rotating)::build)
        .withMessageStartingWith("password must be set when user is set");
  }

  @Test
  void missingValuesAreRejected() {
    assertThatNullPointerException()
        .isThrownBy(() -> builder().user(null))
        .withMessage("user must not be null. Leave it unset for the default user");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder().password(""))
        .withMessage("password must not be empty. Leave it unset for servers without a password");
  }
}
