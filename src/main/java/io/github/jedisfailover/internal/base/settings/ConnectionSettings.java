package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.SslVerifyMode;

/** What {@code JedisClientConfig} has and a text can say. */
final class ConnectionSettings {
  private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

  private ConnectionSettings() {}

  static List<Setting> all() {
    return List.of(
        Setting.of("user", String.class, (d, t) -> d.login.user = t.value())
            .secret()
            .about("ACL user for the Redis servers.")
            .shown(c -> given(c.clientConfig().getUser())),
        Setting.of("password", String.class, (d, t) -> d.login.password = t.value())
            .secret()
            .about("Password for the Redis servers.")
            .shown(c -> given(c.clientConfig().getPassword())),
        Setting.of(
                "database",
                Integer.class,
                (d, t) ->
                    number(d, t.number(0, 1_000_000), DefaultJedisClientConfig.Builder::database))
            .about("Database number.", "0")
            .shown(c -> c.clientConfig().getDatabase()),
        Setting.of("connectionName", String.class, ConnectionSettings::connectionName)
            .about("Name that each connection sets with CLIENT SETNAME."),
        Setting.of("protocol", String.class, ConnectionSettings::protocol)
            .about("Protocol version of the connections.", "auto")
            .choice("auto", "RESP2, or RESP3 with token-based authentication.")
            .choice("resp2", "RESP2, which Spring Data expects.")
            .choice("resp3", "RESP3. Some replies have types that Spring Data does not expect.")
            .shown(
                c ->
                    Objects.toString(
                        c.clientConfig().getRedisProtocol(),
                        JedisFeatures.asksForProtocol(c.clientConfig()) ? "auto" : "RESP2")),
        Setting.of(
                "connectionTimeout",
                Duration.class,
                (d, t) ->
                    number(d, millis(t), DefaultJedisClientConfig.Builder::connectionTimeoutMillis))
            .about("Timeout for opening a connection.", "2s")
            .shown(c -> c.clientConfig().getConnectionTimeoutMillis() + " ms")
            .live(),
        Setting.of("socketTimeout", Duration.class, ConnectionSettings::socketTimeout)
            .about("Timeout for the reply to a command.", "2s")
            .shown(c -> c.clientConfig().getSocketTimeoutMillis() + " ms")
            .live(),
        Setting.of(
                "blockingSocketTimeout",
                Duration.class,
                (d, t) ->
                    number(
                        d,
                        (int) t.duration(Duration.ZERO, MAX_TIMEOUT).toMillis(),
                        DefaultJedisClientConfig.Builder::blockingSocketTimeoutMillis))
            .about("Timeout for the reply to a blocking command, or 0 for no limit.", "0ms")
            .shown(c -> c.clientConfig().getBlockingSocketTimeoutMillis() + " ms"),
        Setting.ofList("addressMap", String.class, ConnectionSettings::addressMap)
            .about(
                "Address translation for NAT and containers, as"
                    + " announcedHost:port=reachableHost:port."),
        Setting.of("tls", Boolean.class, (d, t) -> d.login.tls = t.truth())
            .about("Whether connections to the Redis servers use TLS.", "false")
            .shown(c -> c.clientConfig().isSsl()),
        Setting.of(
                "tlsVerify",
                String.class,
                (d, t) -> d.login.verify = t.oneOf(List.of(SslVerifyMode.values()), Enum::name))
            .about("How the server certificate is verified.", "full")
            .choice("full", "Verifies the certificate and the host name.")
            .choice("ca", "Verifies the certificate only.")
            .choice("insecure", "Verifies nothing."));
  }

  private static String given(String secret) {
    return secret == null || secret.isEmpty() ? "not set" : "set";
  }

  private static void number(
      Draft draft, int value, ObjIntConsumer<DefaultJedisClientConfig.Builder> setter) {
    change(draft, config -> setter.accept(config, value));
  }

  private static void change(Draft draft, Consumer<DefaultJedisClientConfig.Builder> change) {
    draft.login.changes.add(change);
  }

  private static int millis(Text text) {
    return ClientDraft.millis(text.name(), text.duration());
  }

  private static void socketTimeout(Draft draft, Text text) {
    int millis = millis(text);
    draft.client.socketTimeout(Duration.ofMillis(millis));
    // The value also overrides a clientConfig or a preset that is set later.
    number(draft, millis, DefaultJedisClientConfig.Builder::socketTimeoutMillis);
  }

  private static void connectionName(Draft draft, Text text) {
    String name = text.value();
    if (name.isEmpty() || name.chars().anyMatch(c -> c <= ' ' || c > '~')) {
      throw text.wrong("printable ASCII characters without spaces");
    }
    change(draft, config -> config.clientName(name));
  }

  private static void protocol(Draft draft, Text text) {
    switch (text.oneOf(List.of("auto", "resp2", "resp3"), p -> p)) {
      case "resp2" -> change(draft, config -> config.protocol(RedisProtocol.RESP2));
      case "resp3" -> change(draft, config -> config.protocol(RedisProtocol.RESP3));
      default -> change(draft, JedisFeatures::askForProtocol);
    }
  }

  /** {@code announced=dialled} with commas between. */
  private static void addressMap(Draft draft, Text text) {
    Map<HostAndPort, HostAndPort> map = new HashMap<>();
    text.pairs("announcedHost:port=reachableHost:port", NodeAddress::parse)
        .forEach(
            (announced, dialled) ->
                map.put(
                    hostAndPort(announced), hostAndPort(new Text(text.name(), dialled).address())));
    draft.login.mapper = new AddressMap(map);
  }

  private static HostAndPort hostAndPort(NodeAddress address) {
    return new HostAndPort(address.host(), address.port());
  }
}
