package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Renders the files of an HAProxy that leads to the master. The Helm chart's configuration is
 * generated from the same template.
 *
 * <p>The checks log in as {@code app}, which every group has, so a running group needs no new user.
 * With TLS, the proxy makes the TLS connections itself. Its clients could not, because the nodes
 * require a client certificate, and their own certificates do not name the proxy.
 */
@NullMarked
final class ProxyFiles {
  static final String CONFIGURATION = "haproxy.cfg";

  /** The default of the chart's {@code proxy.maxConnections}. */
  private static final String CONNECTIONS = "5000";

  private ProxyFiles() {}

  /** Returns the files by their paths in the output directory. */
  static Map<String, String> of(GroupPlan plan, NodeAddress listen, Map<String, String> shared) {
    Map<String, String> values = new HashMap<>(shared);
    values.put("standalone", "");
    values.put("listen", listen.toString());
    values.put("proxyEtc", "/etc/haproxy/jedis-failover-" + plan.name());
    values.put("allConnections", CONNECTIONS);
    values.put("clientConnections", CONNECTIONS);
    values.put(
        "servers",
        plan.nodes().stream()
            .map(node -> server(node, plan.tls()))
            .collect(Collectors.joining("\n")));
    String directory = GroupPlan.PROXY + "/";
    return Map.of(
        directory + CONFIGURATION,
        Template.render(CONFIGURATION, values),
        directory + "haproxy-" + plan.name() + ".service",
        Template.render("proxy.service", values),
        directory + "install.sh",
        Template.render("proxy-install.sh", values));
  }

  /** HAProxy compares only names with a certificate, and no IP addresses. */
  private static String server(NodeAddress node, boolean tls) {
    String line = "  server " + node.host() + ":" + node.port() + " " + node;
    return tls && !Hosts.isAddress(node.host())
        ? line + " verifyhost " + node.host().replaceFirst("\\.$", "")
        : line;
  }
}
