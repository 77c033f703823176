package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** What a monitor or a Redis Sentinel is asked; nothing that changes it. */
final class MonitorQuestions {
  private static final String NO_SUCH_MASTER = ProtocolText.NO_SUCH_MASTER_PREFIX;
  private static final String UNKNOWN_COMMAND = "ERR unknown command";

  private static final Pattern GROUP = Pattern.compile("(?m)^master\\d+:name=(.*),status=");

  private final Connection connection;
  private final String group;

  MonitorQuestions(Connection connection, String group) {
    this.connection = connection;
    this.group = group;
  }

  /**
   * @throws redis.clients.jedis.exceptions.JedisException if it does not answer, or not us
   */
  MonitorFacts ask(NodeAddress monitor) {
    String host = host(monitor);
    String id = id();
    String info = info();
    Map<String, String> master;
    try {
      master =
          new InstanceFields(Connections.reply(connection, Command.SENTINEL, "MASTER", group))
              .asMap();
    } catch (JedisDataException e) {
      if (String.valueOf(e.getMessage()).startsWith(UNKNOWN_COMMAND)) {
        throw new JedisDataException(MonitorFacts.NOT_A_MONITOR);
      }
      if (!String.valueOf(e.getMessage()).startsWith(NO_SUCH_MASTER)) {
        throw e;
      }
      return new MonitorFacts(
          monitor, host, "", false, id, groups(info), Map.of(), List.of(), List.of(), "", false);
    }
    return new MonitorFacts(
        monitor,
        host,
        "",
        false,
        id,
        groups(info),
        master,
        instances("REPLICAS"),
        instances("SENTINELS"),
        quorumCheck(),
        info.contains("sentinel_tilt:1"));
  }

  /** The IP address, so that two names of one host are seen to be that. */
  static String host(NodeAddress monitor) {
    try {
      return InetAddress.getByName(monitor.host()).getHostAddress();
    } catch (UnknownHostException e) {
      return monitor.host();
    }
  }

  private String quorumCheck() {
    try {
      return Connections.ask(connection, Command.SENTINEL, "CKQUORUM", group);
    } catch (JedisDataException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private String info() {
    try {
      return Connections.ask(connection, Command.INFO, "sentinel");
    } catch (JedisDataException e) {
      return ""; // it may be asked less than all, and that is no TILT
    }
  }

  private static List<String> groups(String info) {
    return GROUP.matcher(info).results().map(line -> line.group(1)).toList();
  }

  private String id() {
    try {
      Object id = Connections.reply(connection, Command.SENTINEL, "MYID");
      return id == null ? "" : Connections.text(id);
    } catch (JedisDataException e) {
      return "";
    }
  }

  /** Empty if the monitor replies with an error. */
  private List<Map<String, String>> instances(String subcommand) {
    Object reply = SentinelQueries.ask(connection, group, subcommand);
    return InstanceFields.all(reply).stream().map(InstanceFields::asMap).toList();
  }
}
