package io.github.jedisfailover.internal.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the {@code settle} command that a message recommends. Rules and monitors only name {@link
 * #COMMAND}. The process that shows the message adds the options, because another host may need
 * other addresses.
 *
 * @param options never a secret
 * @param remark what the operator has to add or check; empty if the command is complete
 */
@NullMarked
public record SettleAdvice(List<String> options, String remark) {
  public static final String COMMAND = "jedis-failover settle";

  /** A host from {@code init} has the command line only under the name of its group's script. */
  private static final String LOCAL_COMMAND =
      System.getProperty("jedisfailover.program", "jedis-failover") + " settle";

  /** Finds a completed command in a message. Group 1 omits the quotes and the punctuation. */
  public static final Pattern QUOTED =
      Pattern.compile("\"(" + Pattern.quote(LOCAL_COMMAND) + " (?:'[^']*'|\\\\'|[^\"'])*+)\"[.,]?");

  /** Leaves messages as they are. */
  public static final SettleAdvice NONE = new SettleAdvice(List.of(), "");

  private static final Pattern BARE = Pattern.compile("(?<!\")" + COMMAND);
  private static final Pattern SHELL_WORD = Pattern.compile("[\\w@%+=:,./-]+");

  /**
   * For node election.
   *
   * @param declares whether the command must work even if the nodes have lost the election state
   */
  public static SettleAdvice ofNodes(String group, List<?> nodes, boolean declares) {
    return of(group, "-n", nodes, declares);
  }

  /** For voters and standalone monitors. */
  public static SettleAdvice ofMonitors(String group, List<?> monitors) {
    return of(group, "-s", monitors, false);
  }

  private static SettleAdvice of(String group, String option, List<?> addresses, boolean declares) {
    List<String> options = new ArrayList<>();
    options.add(option);
    options.add(addresses.stream().map(String::valueOf).collect(Collectors.joining(",")));
    if (declares) {
      options.add("--node-election");
    }
    if (!"mymaster".equals(group)) {
      options.addAll(List.of("-m", group));
    }
    return new SettleAdvice(options, "add any options for authentication and TLS");
  }

  /** Adds the operator's own connection options, and replaces the remark. */
  public SettleAdvice with(List<String> connection, String newRemark) {
    return new SettleAdvice(
        Stream.concat(options.stream(), connection.stream()).toList(), newRemark);
  }

  /** Returns the shell command that makes this node the master. */
  public String command(Object node) {
    return line(Stream.concat(Stream.of(node.toString()), options.stream()));
  }

  /** Like {@link #command}, for use in a sentence. */
  public String mention(Object node) {
    return quoted(command(node));
  }

  /** Adds the options wherever a message names the command without any. */
  public String complete(String message) {
    return options.isEmpty()
        ? message
        : BARE.matcher(message)
            .replaceAll(any -> Matcher.quoteReplacement(quoted(line(options.stream()))));
  }

  public List<String> complete(List<String> messages) {
    return messages.stream().map(this::complete).toList();
  }

  private String quoted(String command) {
    return '"' + command + '"' + (remark.isEmpty() ? "" : " (" + remark + ")");
  }

  private static String line(Stream<String> words) {
    return words
        .map(w -> SHELL_WORD.matcher(w).matches() ? w : "'" + w.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" ", LOCAL_COMMAND + " ", ""));
  }
}
