package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The two addresses of a connection, as {@code CLIENT LIST} shows them.
 *
 * @param local the server's end
 */
@NullMarked
public record ConnectionEnds(NodeAddress peer, NodeAddress local) {
  private static final String ENDS = " addr=(\\S+) laddr=(\\S+) ";

  /** Empty if the reply lists no TCP connection. */
  public static Optional<ConnectionEnds> first(Object clients) {
    return find(clients, "\\d+");
  }

  /**
   * @param id the reply to {@code CLIENT ID}
   */
  static Optional<ConnectionEnds> of(Object clients, Object id) {
    return id instanceof Long ? find(clients, id.toString()) : Optional.empty();
  }

  private static Optional<ConnectionEnds> find(Object clients, String id) {
    Matcher line =
        Pattern.compile("(?m)^id=" + id + ENDS).matcher(clients instanceof String text ? text : "");
    try {
      return line.find()
          ? Optional.of(
              new ConnectionEnds(
                  NodeAddress.parse(line.group(1)), NodeAddress.parse(line.group(2))))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
