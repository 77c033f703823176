package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one node replied to {@code INFO} and to a read of its register, over one connection.
 *
 * @param local the server's end of that connection; {@code null} if it is not known
 */
@NullMarked
public record NodeReport(
    NodeAddress address, InfoReport info, Register register, @Nullable NodeAddress local) {
  public static final List<String> CLIENT_ID = List.of("CLIENT", "ID");
  public static final List<String> INFO = List.of("INFO");
  public static final List<String> READ = List.of("CONFIG", "GET", Register.SETTING);

  /** Returns the setting's value in a reply to {@link #READ}; empty if the node has none. */
  public static Optional<String> setting(Object reply) {
    return reply instanceof List<?> pair && pair.size() == 2 && pair.get(1) instanceof String value
        ? Optional.of(value)
        : Optional.empty();
  }

  /** Empty if the node rejected a command, or hides its run ID. */
  public static Optional<NodeReport> of(NodeAddress address, Object infoReply, Object readReply) {
    InfoReport info = InfoParser.parse(infoReply instanceof String text ? text : "");
    return setting(readReply)
        .filter(value -> !info.runId().isEmpty())
        .map(value -> new NodeReport(address, info, Register.parse(value), null));
  }

  /** The report of a client that may not read the register, which then counts as blank. */
  public static Optional<NodeReport> ofInfo(NodeAddress address, Object infoReply) {
    return of(address, infoReply, List.of(Register.SETTING, ""));
  }

  public NodeReport with(String setting) {
    return new NodeReport(address, info, Register.parse(setting), local);
  }

  public NodeReport at(NodeAddress other) {
    return new NodeReport(other, info, register, local);
  }

  /** Takes the replies to {@code CLIENT LIST} and {@link #CLIENT_ID}. */
  public NodeReport withLocal(Object clients, Object id) {
    return new NodeReport(
        address,
        info,
        register,
        ConnectionEnds.of(clients, id).map(ConnectionEnds::local).orElse(null));
  }

  /** The longest value that may be written to the setting of this node. */
  public int maxLength() {
    return info.isRedis6() ? Register.MAX_LENGTH_BEFORE_7 : Register.MAX_LENGTH;
  }

  public String runId() {
    return info.runId();
  }

  /**
   * Whether the register was written to this very process. Otherwise it counts only in a {@link
   * SavedMajority}.
   */
  public boolean isValid() {
    return register.runId().equals(runId());
  }
}
