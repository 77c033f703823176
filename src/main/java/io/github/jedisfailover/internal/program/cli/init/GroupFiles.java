package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Renders the text files, by their paths in the output directory. */
@NullMarked
final class GroupFiles {
  private static final String START = "start.sh";
  private static final String DNS = "dns.security";

  private GroupFiles() {}

  /**
   * @param passwords is called once for each user
   */
  static Map<String, String> of(GroupPlan plan, UnaryOperator<String> passwords) {
    Map<String, String> shared = plan.values(plan.nodes().get(0));
    for (String user : List.of("app", "monitor", "operator", "replication")) {
      shared.put(user + "Password", passwords.apply(user));
    }
    shared.put("sandbox", Template.render("sandbox.conf", Map.of()).strip());
    Map<String, String> files =
        render(
            GroupPlan.APPLICATION + "/",
            shared,
            "application.yml",
            "jedis-failover.properties",
            DNS);
    for (NodeAddress node : plan.nodes()) {
      Map<String, String> values = new HashMap<>(shared);
      values.putAll(plan.values(node));
      String directory = plan.directory(node) + "/";
      files.putAll(render(directory, values, "redis.conf", "node.conf", "users.acl", START));
      files.putAll(render(directory, values, "monitor.yml", DNS, "check-import.sh"));
      files.putAll(render(directory, values, "install.sh", "admin.sh", "operator.password"));
      String unit = "-" + plan.instance(node) + ".service";
      files.put(directory + plan.server() + unit, Template.render("server.service", values));
      files.put(directory + "jedis-failover" + unit, Template.render("monitor.service", values));
    }
    plan.proxy().ifPresent(listen -> files.putAll(ProxyFiles.of(plan, listen, shared)));
    return files;
  }

  static Map<String, String> withUsers(GroupPlan plan, UsersFile users) {
    Map<String, String> files =
        of(
            plan,
            user -> users.password("replication".equals(user) ? user + "-" + plan.name() : user));
    for (String rule : plan.channels().rules()) {
      if (users.words("app").noneMatch(rule::equals)) {
        throw new IllegalArgumentException(
            "--channels cannot change the file of --users. Add %s to the user app on every host, or omit the channel."
                .formatted(rule));
      }
    }
    plan.nodes().forEach(node -> files.put(plan.directory(node) + "/users.acl", users.text()));
    return files;
  }

  static Map<String, String> forExistingServers(String server) {
    return render("", Map.of("server", server), START, "state-file.conf");
  }

  private static Map<String, String> render(
      String directory, Map<String, String> values, String... names) {
    Map<String, String> files = new TreeMap<>();
    for (String name : names) {
      files.put(directory + name, Template.render(name, values));
    }
    return files;
  }
}
