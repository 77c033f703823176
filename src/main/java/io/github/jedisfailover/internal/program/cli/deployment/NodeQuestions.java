package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.auth.DefaultUser;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.RewriteRule;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** What a Redis server is asked; nothing that changes it. */
final class NodeQuestions {
  private static final String HELLO = "__sentinel__:hello";
  private static final Set<String> SECRETS = Set.of("requirepass", "masterauth");
  private static final Set<String> SETTINGS =
      Set.of(
          "appendonly",
          "appendfsync",
          "bind",
          "client-output-buffer-limit",
          "masterauth",
          "masteruser",
          "maxmemory",
          "maxmemory-policy",
          "min-replicas-max-lag",
          "min-replicas-to-write",
          "protected-mode",
          "repl-backlog-size",
          "repl-disable-tcp-nodelay",
          "repl-diskless-load",
          "repl-diskless-sync",
          "repl-diskless-sync-delay",
          "repl-timeout",
          "replica-announce-ip",
          "replica-read-only",
          "requirepass",
          "save",
          "shutdown-on-sigterm",
          "tls-replication");

  private final Connection connection;
  private final MonotonicClock clock;
  private final Set<String> disabled = new HashSet<>();

  NodeQuestions(Connection connection, MonotonicClock clock) {
    this.connection = connection;
    this.clock = clock;
  }

  /**
   * @param settingsToo what only an administrator may ask
   * @throws redis.clients.jedis.exceptions.JedisException if it does not tell even {@code INFO}
   */
  NodeFacts ask(NodeAddress node, boolean settingsToo) {
    NodeInfo info = NodeInfo.parse(Connections.ask(connection, Command.INFO));
    if (info.field("role").isEmpty()) {
      throw new JedisDataException(NodeFacts.NOT_A_SERVER);
    }
    if (!settingsToo) {
      return NodeFacts.told(node, info, Map.of(), NodeFacts.Access.UNKNOWN);
    }
    Optional<Object> settings = allowed(Command.CONFIG, "GET", "*");
    Map<String, String> config = config(settings);
    Optional<DefaultUser> user =
        allowed(Command.ACL, "GETUSER", "default").flatMap(DefaultUser::parse);
    return NodeFacts.told(
        node,
        info,
        config,
        new NodeFacts.Access(
            DefaultUser.isOpen(user, Optional.ofNullable(config.get("requirepass"))),
            watchers(),
            time(),
            user.map(u -> settings.filter(u::ignoresRequirepass).isPresent()),
            settings.filter(NodeQuestions::allowsRewrite).isPresent(),
            Set.copyOf(disabled)));
  }

  private static boolean allowsRewrite(Object settings) {
    Register register = Register.parse(new InstanceFields(settings).get(Register.SETTING, ""));
    return RewriteRule.permission(register) == RewriteRule.Permission.ALLOWED;
  }

  private static Map<String, String> config(Optional<Object> settings) {
    Map<String, String> config = new HashMap<>();
    settings
        .filter(List.class::isInstance)
        .ifPresent(
            reply ->
                new InstanceFields(reply)
                    .asMap()
                    .forEach(
                        (name, value) -> {
                          if (SETTINGS.contains(name)) {
                            boolean hide = SECRETS.contains(name) && !value.isEmpty();
                            config.put(name, hide ? NodeFacts.SECRET : value);
                          }
                        }));
    return config;
  }

  private OptionalLong watchers() {
    return allowed(Command.PUBSUB, "NUMSUB", HELLO)
        .filter(r -> r instanceof List<?> pair && pair.size() == 2)
        .map(r -> OptionalLong.of(Long.parseLong(Connections.texts(r).get(1))))
        .orElse(OptionalLong.empty());
  }

  private Optional<NodeFacts.Time> time() {
    Instant before = clock.wallNow();
    long start = clock.nanos();
    Optional<Object> reply = allowed(Command.TIME);
    long tookMillis = (clock.nanos() - start) / 1_000_000L;
    return reply
        .map(Connections::texts)
        .filter(parts -> parts.size() == 2)
        .map(parts -> Long.parseLong(parts.get(0)) * 1_000 + Long.parseLong(parts.get(1)) / 1_000)
        .map(
            there ->
                new NodeFacts.Time(there - before.toEpochMilli() - tookMillis / 2, tookMillis + 1));
  }

  /** Empty if the user may not, or the server does not know it. */
  private Optional<Object> allowed(Command command, String... arguments) {
    try {
      return Optional.ofNullable(Connections.reply(connection, command, arguments));
    } catch (JedisDataException e) {
      if (ServerError.of(e) == ServerError.UNKNOWN_COMMAND) {
        disabled.add(command.name());
      }
      return Optional.empty();
    }
  }
}
