package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/**
 * Which deployment, and how to get in.
 *
 * @param group name of the master
 * @param groupNamed whether it was chosen, and is not only the usual one
 * @param monitors as they were named; none if they were not
 * @param nodes as they were named
 * @param settings the same for the library's builders, without monitors and nodes
 * @param election the settings of node election; empty unless the URI or an option selects that
 *     mode
 * @param electionLogin for the registers, with the monitor's credentials if the URI has them
 * @param connectionOptions the arguments with which another command connects in the same way,
 *     without secrets
 */
public record DeploymentAccess(
    String group,
    boolean groupNamed,
    List<NodeAddress> monitors,
    List<NodeAddress> nodes,
    JedisClientConfig nodeLogin,
    JedisClientConfig monitorLogin,
    Map<String, String> settings,
    int timeoutMillis,
    Map<String, String> election,
    JedisClientConfig electionLogin,
    List<String> connectionOptions) {
  public boolean declaresElection() {
    return !election.isEmpty();
  }

  /** One node more. */
  public DeploymentAccess with(NodeAddress node) {
    List<NodeAddress> more = new ArrayList<>(nodes);
    more.add(node);
    return new DeploymentAccess(
        group,
        groupNamed,
        monitors,
        more,
        nodeLogin,
        monitorLogin,
        settings,
        timeoutMillis,
        election,
        electionLogin,
        connectionOptions);
  }

  /** Another group of the same monitors. */
  public DeploymentAccess of(String name) {
    Map<String, String> renamed = new HashMap<>(settings);
    renamed.put("masterName", name);
    return new DeploymentAccess(
        name,
        true,
        monitors,
        nodes,
        nodeLogin,
        monitorLogin,
        renamed,
        timeoutMillis,
        election,
        electionLogin,
        connectionOptions);
  }

  /** The monitors' TLS settings and address mapping, without credentials. */
  @SuppressWarnings("deprecation") // The stores are set as a socket factory.
  JedisClientConfig anonymousMonitorLogin() {
    return DefaultJedisClientConfig.builder()
        .ssl(monitorLogin.isSsl())
        .sslSocketFactory(monitorLogin.getSslSocketFactory())
        .sslParameters(monitorLogin.getSslParameters())
        .hostAndPortMapper(monitorLogin.getHostAndPortMapper())
        .build();
  }

  /** Without passwords. */
  @Override
  public String toString() {
    return "Target[" + group + " " + monitors + " " + nodes + "]";
  }
}
