package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.Json;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a successful {@code settle}, which it prints as text or JSON.
 *
 * @param from the previous master; empty if the monitors reported none
 * @param risks the risks that the operator has accepted
 * @param unreachable the nodes that did not respond
 * @param notFollowing the nodes that do not replicate from the new master yet, including
 *     unreachable ones
 */
@NullMarked
record SettleResult(
    String group,
    Optional<NodeAddress> from,
    NodeAddress to,
    long tookMillis,
    List<DataFile.Saved> saved,
    List<String> risks,
    List<NodeAddress> unreachable,
    List<NodeAddress> notFollowing) {
  void print(Terminal terminal, boolean json) {
    if (json) {
      terminal.out().println(Json.text(json()));
    } else {
      String old = from.filter(f -> !f.equals(to)).map(f -> f + " -> ").orElse("master ");
      terminal.out().println(group + ": " + old + to + " in " + tookMillis + " ms");
      saved.forEach(
          s ->
              terminal
                  .out()
                  .println("Saved " + s.keys() + " keys of " + s.node() + " to\n  " + s.file()));
      risks.forEach(r -> warn(terminal, r));
      unreachable.forEach(
          n -> warn(terminal, n + " is unreachable. It becomes a replica when it is back."));
      notFollowing.stream()
          .filter(n -> !unreachable.contains(n))
          .forEach(n -> warn(terminal, n + " " + notReplicatingAdvice()));
    }
    terminal.out().flush();
  }

  private String notReplicatingAdvice() {
    return "does not replicate from the new master yet. If status reports that the"
        + " node is not made a replica, and its data may be deleted, run REPLICAOF "
        + to.host()
        + " "
        + to.port()
        + " on it.";
  }

  private static void warn(Terminal terminal, String text) {
    terminal.out().println(terminal.doubtful(Wrapped.text(text, "! ", "  ")));
  }

  private Map<String, @Nullable Object> json() {
    Map<String, @Nullable Object> all = new LinkedHashMap<>();
    all.put("command", "settle");
    all.put("group", group);
    all.put("status", Exit.FINE);
    all.put("from", from.map(NodeAddress::toString).orElse(null));
    all.put("to", to.toString());
    all.put("tookMillis", tookMillis);
    all.put("saved", saved.stream().map(SettleResult::json).toList());
    all.put("risks", risks);
    all.put("notFollowing", notFollowing.stream().map(NodeAddress::toString).toList());
    return all;
  }

  private static Map<String, Object> json(DataFile.Saved saved) {
    Map<String, Object> one = new LinkedHashMap<>();
    one.put("node", saved.node().toString());
    one.put("file", saved.file().toString());
    one.put("keys", saved.keys());
    return one;
  }
}
