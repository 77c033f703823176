package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import io.github.jedisfailover.internal.monitor.listener.commands.ServerContext.Purpose;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Restricts the commands to those of a Sentinel port, which has no vote and changes nothing. */
@NullMarked
final class ReadOnlyCommands {
  private static final String READ_ONLY =
      ProtocolText.SENTINEL_PORT
          + " is read-only, because the group uses node election. Change the group with the command line, for example 'jedis-failover switchover --nodes <nodes>'";

  private static final String NO_VOTE =
      ProtocolText.SENTINEL_PORT
          + " has no vote and grants no lease, because the group uses node election";

  private ReadOnlyCommands() {}

  /**
   * Returns what replaces a command. A subcommand of {@code SENTINEL} is rejected unless it is
   * listed here.
   *
   * @param name the command, or {@code container|sub}
   */
  static Command restrict(String name, Command command) {
    Function<Request, Served> body = command.body();
    Function<Request, Served> rejected = request -> request.error(READ_ONLY);
    return new Command(
        command.arity(),
        switch (name) {
          case "sentinel|get-master-addr-by-name",
              "sentinel|masters",
              "sentinel|myid",
              "sentinel|help",
              "sentinel|info-cache",
              "sentinel|pending-scripts" ->
              body;
          case "sentinel|master", "sentinel|replicas", "sentinel|slaves", "sentinel|sentinels" ->
              request -> explained(request, body.apply(request));
          case "sentinel|ckquorum" -> request -> explained(request, quorum(request));
          case "sentinel|config" ->
              request -> ("get".equals(request.lower(2)) ? body : rejected).apply(request);
          case "sentinel|is-master-down-by-addr",
              "sentinel|epoch",
              "sentinel|doubts",
              "sentinel|copies",
              "sentinel|request-copies",
              "sentinel|attach" ->
              request -> request.error(NO_VOTE);
          case "publish",
              "shutdown",
              "acl|setuser",
              "acl|deluser",
              "acl|save",
              "client|kill",
              "client|pause",
              "client|unpause" ->
              rejected;
          default -> name.startsWith("sentinel|") ? rejected : body;
        });
  }

  /** Adds the cause if the name is right, but the port cannot report the group. */
  private static Served explained(Request request, Served served) {
    boolean unknown =
        served instanceof Served.Answer answer
            && answer.reply().equals(new Reply.Error(ProtocolText.NO_SUCH_MASTER));
    return unknown && request.server().view(Purpose.LISTING).masters().isEmpty()
        ? request.error(ProtocolText.NO_SUCH_MASTER + ". " + request.server().whyNoGroup())
        : served;
  }

  /** The peers do not count, because they have no vote. Probes match Sentinel's words. */
  private static Served quorum(Request request) {
    Readiness readiness =
        request
            .server()
            .view(Purpose.QUORUM)
            .master(request.arg(2))
            .map(CoreView.Master::readiness)
            .orElse(null);
    if (readiness == null) {
      return request.error(ProtocolText.NO_SUCH_MASTER);
    }
    List<String> limits = readiness.limits();
    return readiness.obstacles().isEmpty()
        ? request.answer(
            new Reply.Simple(
                "OK 1 usable Sentinels. Quorum and failover authorization can be reached"
                    + (limits.isEmpty() ? "" : ". " + ReadinessFields.join(limits))))
        : request.error("NOFAILOVER " + ReadinessFields.join(readiness.obstacles()));
  }
}
