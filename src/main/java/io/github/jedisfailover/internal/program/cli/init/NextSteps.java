package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The instructions that {@code init} prints, with commands that can be pasted into a shell. */
@NullMarked
final class NextSteps {
  private NextSteps() {}

  static String of(GroupPlan plan, Path output, boolean hasJar, boolean newGroup) {
    NodeAddress first = plan.nodes().get(0);
    Map<String, String> values = plan.values(first);
    values.put("output", quoted(output));
    values.put("applicationOutput", quoted(output.resolve(GroupPlan.APPLICATION)));
    values.put("quotedNode", quoted(first.toString()));
    values.put(
        "installs",
        plan.nodes().stream()
            .map(node -> install(plan, node, output))
            .collect(Collectors.joining("\n"))
            .stripTrailing());
    if (plan.bind().sharesAnAddress()) {
      values.put("sharedAddress", "");
    }
    if (!hasJar) {
      values.put("noJar", "");
    }
    return Template.render(newGroup ? "steps.txt" : "steps-added.txt", values)
        + plan.proxy().map(listen -> proxy(listen, plan.tls(), output, newGroup)).orElse("");
  }

  private static String proxy(NodeAddress listen, boolean tls, Path output, boolean newGroup) {
    Map<String, String> values = new HashMap<>();
    values.put("listen", listen.toString());
    values.put("proxyOutput", quoted(output.resolve(GroupPlan.PROXY)));
    if (!newGroup) {
      values.put("added", "");
    }
    if (tls && !Hosts.isLoopback(listen.host())) {
      values.put("exposed", "");
    }
    return Template.render("steps-proxy.txt", values);
  }

  static String forExistingServers(String server, Path output) {
    return Template.render(
        "steps-existing.txt", Map.of("server", server, "output", quoted(output)));
  }

  private static String install(GroupPlan plan, NodeAddress node, Path output) {
    Map<String, String> values = plan.values(node);
    values.put("source", quoted(output.resolve(plan.directory(node))));
    values.put(
        "destination",
        quoted(node.toString().replaceFirst("\\d+$", "") + plan.instance(node) + "-setup.tmp"));
    return Template.render("steps-node.txt", values);
  }

  /**
   * scp takes a relative path for an option if it begins with '-', and for a host if it has ':'.
   */
  private static String quoted(Path path) {
    String text = path.toString();
    return quoted(
        text.startsWith("-") || text.contains(":") ? path.toAbsolutePath().toString() : text);
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
