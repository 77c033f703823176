package io.github.jedisfailover.internal.monitor.auth;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** Reads whether a node lacks {@code masterauth}. No password leaves this class. */
@NullMarked
public final class MasterauthCheck {
  private static final Log log = Log.of(MasterauthCheck.class);

  private final String owner;
  private final Target.Redis target;
  private final Function<Command, ProtocolCommand> renamed;

  /** These are not sent again, because each rejection appears in the node's ACL log. */
  private final Set<Command> rejected = EnumSet.noneOf(Command.class);

  public MasterauthCheck(
      String owner, Target.Redis target, Function<Command, ProtocolCommand> renamed) {
    this.owner = owner;
    this.target = target;
    this.renamed = renamed;
  }

  /**
   * Returns empty if the setting cannot be read. Few monitors may read users, so the default user
   * is read only to confirm a sign of a password.
   *
   * @param passwordLikely whether another node has shown such a sign
   */
  public Optional<CoreInput.MasterauthRead> ask(Connection connection, boolean passwordLikely) {
    Optional<Boolean> missing = setting(connection, "masterauth").map(String::isEmpty);
    if (missing.isEmpty()) {
      log.debug("[{}] Cannot read masterauth on {}", owner, target.address());
      return Optional.empty();
    }
    Optional<String> requirepass =
        missing.get() ? setting(connection, "requirepass") : Optional.empty();
    boolean asksUser = passwordLikely || !requirepass.orElse("").isEmpty();
    Optional<DefaultUser> user =
        asksUser
            ? reply(connection, Command.ACL, "GETUSER", "default").flatMap(DefaultUser::parse)
            : Optional.empty();
    boolean open = DefaultUser.isOpen(user, requirepass).orElse(true);
    return Optional.of(new CoreInput.MasterauthRead(target, missing.get(), asksUser, !open));
  }

  private Optional<String> setting(Connection connection, String name) {
    return reply(connection, Command.CONFIG, "GET", name)
        .map(Connections::texts)
        .filter(pair -> pair.size() == 2)
        .map(pair -> pair.get(1));
  }

  private Optional<Object> reply(Connection connection, Command command, String... arguments) {
    if (rejected.contains(command)) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(Connections.reply(connection, renamed.apply(command), arguments));
    } catch (JedisDataException e) {
      if (ServerError.of(e) == ServerError.NOPERM) {
        rejected.add(command);
      }
      return Optional.empty();
    }
  }
}
