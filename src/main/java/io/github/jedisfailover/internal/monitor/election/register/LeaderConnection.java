package io.github.jedisfailover.internal.monitor.election.register;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The connection of a leader or candidate, as {@code CLIENT LIST} shows it.
 *
 * @param rank orders competing candidates
 * @param active {@code false} if its JVM is paused or cut off
 */
@NullMarked
public record LeaderConnection(String id, String address, String rank, boolean active) {
  /** The connection's name is this prefix and the rank. */
  public static final String NAME = "jedis-failover-leader-";

  private static final Pattern LINE =
      Pattern.compile(
          "^id=(\\d+) (?:addr=)?(\\S*) .*?name=" + NAME + "(\\S*) .*?idle=(\\d{1,9}) .*");

  /** A leader uses each connection every second. The server counts idle time in whole seconds. */
  private static final int IDLE_SECONDS = 2;

  /** Returns such connections in a reply to {@code CLIENT LIST}. */
  public static List<LeaderConnection> in(String clientList) {
    return Stream.of(clientList.split("\r?\n"))
        .filter(line -> line.contains(NAME))
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(
            m ->
                new LeaderConnection(
                    m.group(1),
                    m.group(2),
                    m.group(3),
                    Integer.parseInt(m.group(4)) < IDLE_SECONDS))
        .toList();
  }

  /** Returns the first active one in a reply to {@code CLIENT LIST}. */
  public static Optional<LeaderConnection> activeIn(String clientList) {
    return in(clientList).stream().filter(LeaderConnection::active).findFirst();
  }
}
