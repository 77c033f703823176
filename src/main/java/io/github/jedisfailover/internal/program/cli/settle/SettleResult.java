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

/**
 * A decision that was carried out.
 *
 * @param from empty if the monitors named no master
 * @param risks what it takes on itself
 * @param silent nodes that did not answer
 * @param notFollowing nodes that do not copy the new master yet, the silent ones too
 */
@NullMarked
record SettleResult(
    String group,
    Optional<NodeAddress> from,
    NodeAddress to,
    long tookMillis,
    List<DataFile.Saved> saved,
    List<String> risks,
    List<NodeAddress> silent,
    List<NodeAddress> notFollowing) {
  void tell(Terminal terminal, boolean json) {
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
      silent.forEach(
          n -> warn(terminal, n + " is unreachable. It becomes a replica when it is back."));
      notFollowing.stream()
          .filter(n -> !silent.contains(n))
          .forEach(n -> warn(terminal, n + " " + left()));
    }
    terminal.out().flush();
  }

  private String left() {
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

  private Map<String, Object> json() {
    Map<String, Object> all = new LinkedHashMap<>();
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
