package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.sim.SimScript;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Executes one command of an {@link ElectionAction.Send} at a node, and returns the reply. */
final class NodeCommands {
  private static final String OK = "OK";

  private final ElectionWorld world;

  NodeCommands(ElectionWorld world) {
    this.world = world;
  }

  Object run(SimConnection connection, List<String> words) {
    SimNode node = connection.node;
    if (words.get(0).equals("SCRIPT") || words.get(0).equals("FUNCTION")) {
      String reply = node.killScript(words.get(0).equals("FUNCTION"));
      return reply.equals(SimScript.OK) ? reply : new ElectionInput.ErrorReply(reply);
    } else if (node.script != null) {
      return new ElectionInput.ErrorReply(node.script.busyReply());
    }
    return switch (words.get(0)) {
      case "PING" -> "PONG";
      case "ACL" -> List.of("user default on nopass ~* &* +@all");
      case "INFO" ->
          words.contains("commandstats")
              ? commandStatistics(node)
              : text(node.info(), node.runId.equals(node.replication.linkedRunId));
      case "CONFIG" -> config(connection, words);
      case "CLIENT" -> client(connection, words);
      case "PUBSUB" -> countSubscribers(node, words.subList(2, words.size()));
      case "PUBLISH" -> publish(node, words.get(1), words.get(2));
      case "SLAVEOF" -> new ElectionInput.ErrorReply("ERR Invalid master port");
      default -> throw new AssertionError("The simulated nodes do not know " + words);
    };
  }

  /** Servers that start without a role got their first one from an operator. */
  private String commandStatistics(SimNode node) {
    return node.hasAssignedRole || world.startsWithoutRole()
        ? "cmdstat_replicaof:calls=1,failed_calls=0\r\n"
        : "";
  }

  private Object config(SimConnection connection, List<String> words) {
    SimNode node = connection.node;
    if (words.get(1).equals("GET") && !words.get(2).equals(Register.SETTING)) {
      return List.of();
    } else if (words.get(1).equals("GET")) {
      world.fence.read(connection);
      world.records.revealed(node);
      return List.of(Register.SETTING, node.setting);
    } else if (node.isLoading() && !world.setup.sinceSeven()) {
      return new ElectionInput.ErrorReply("ERR Only CONFIG GET is allowed during loading");
    } else if (words.get(1).equals("REWRITE")) {
      if (!node.rewrite()) {
        return new ElectionInput.ErrorReply(
            world.setup.hasFiles()
                ? "ERR Rewriting config file: No space left on device"
                : "ERR The server is running without a config file");
      }
    } else if (words.get(2).equals(Register.SETTING)) {
      world.fence.checkHolder(connection, "CONFIG SET");
      world.identities.checkNotForeign(node, connection.client, "writes its state to");
      node.setting = words.get(3);
      world.records.stored(connection);
    } else {
      return new ElectionInput.ErrorReply("ERR Unknown option");
    }
    return OK;
  }

  private Object client(SimConnection connection, List<String> words) {
    switch (words.get(1)) {
      case "ID":
        return connection.id;
      case "SETNAME":
        connection.name = words.get(2);
        return OK;
      case "LIST":
        if (words.get(3).equals("master")) {
          return masterLink(connection.node);
        }
        if (words.get(3).equals("pubsub")) {
          return connection.node.connections.stream()
              .filter(c -> !c.channels.isEmpty())
              .map(c -> "id=%d name=%s flags=P\n".formatted(c.id, c.name))
              .collect(Collectors.joining());
        }
        boolean all = words.get(2).equals("TYPE");
        if (!all && !words.get(3).matches("\\d+")) {
          return new ElectionInput.ErrorReply("ERR Invalid client ID");
        }
        connection.hasListed |= all;
        return list(connection.node, all ? 0 : Long.parseLong(words.get(3)));
      case "KILL":
        return kill(connection, Long.parseLong(words.get(3)));
      default:
        throw new AssertionError("The simulated nodes do not know " + words);
    }
  }

  private static String masterLink(SimNode node) {
    NodeAddress peer = node.replication.upstream();
    return peer == null ? "" : "id=1 addr=%s laddr=%s:50000 fd=9 flags=M".formatted(peer, node);
  }

  private String list(SimNode node, long onlyId) {
    StringBuilder text = new StringBuilder();
    for (SimConnection c : node.connections) {
      if (onlyId == 0 ? c.channels.isEmpty() : c.id == onlyId) {
        text.append("id=")
            .append(c.id)
            .append(" addr=10.1.0.1:50000 laddr=")
            .append(node.address)
            .append(" fd=8 name=")
            .append(c.name);
        text.append(" age=9 idle=").append(world.clock.now / 1_000 - c.usedAt / 1_000);
        text.append(" flags=N user=default\n");
      }
    }
    return text.toString();
  }

  private long kill(SimConnection sender, long id) {
    for (SimConnection other : sender.node.connections) {
      if (other.id == id && other != sender) {
        world.log("%s closes the connection of %s at %s", sender.client, other.client, sender.node);
        other.closeAtNode(true);
        return 1;
      }
    }
    return 0;
  }

  private List<Object> countSubscribers(SimNode node, List<String> channels) {
    List<Object> reply = new ArrayList<>();
    for (String channel : channels) {
      long count = channel.equals(HelloCodec.CHANNEL) && world.hasSentinel ? 1 : 0;
      for (SimConnection connection : node.connections) {
        count += connection.client.mayLead && connection.channels.contains(channel) ? 1 : 0;
      }
      reply.add(channel);
      reply.add(count);
    }
    return reply;
  }

  private static long publish(SimNode node, String channel, String message) {
    long receivers = 0;
    for (SimConnection connection : node.connections) {
      if (connection.channels.contains(channel)) {
        receivers++;
        connection.reply(() -> connection.subscriber.accept(message));
      }
    }
    return receivers;
  }

  private String text(InfoReport info, boolean hasReplicated) {
    InfoReport.Data data = info.data();
    StringBuilder text = new StringBuilder(512);
    BiConsumer<String, Object> field =
        (k, v) -> text.append(k).append(':').append(v).append("\r\n");
    field.accept("redis_version", world.setup.sinceSeven() ? "7.0.15" : "6.2.14");
    field.accept("run_id", info.runId());
    field.accept("config_file", world.setup.hasFiles() ? "/data/redis.conf" : "");
    field.accept("uptime_in_seconds", data.startup().uptimeSeconds());
    field.accept("loading", data.loading() ? 1 : 0);
    field.accept("aof_enabled", data.startup().appendOnly() ? 1 : 0);
    field.accept(
        data.startup().appendOnly() ? "aof_current_size" : "rdb_last_load_keys_loaded",
        data.startup().loaded());
    if (world.setup.sinceSeven()) {
      field.accept("total_net_repl_input_bytes", hasReplicated ? 1 : 0);
    }
    field.accept("role", info.master() ? "master" : "slave");
    if (!info.master()) {
      field.accept("master_host", info.masterAddress().host());
      field.accept("master_port", info.masterAddress().port());
      field.accept("master_link_status", info.linkUp() ? "up" : "down");
      field.accept("master_sync_in_progress", info.syncing() ? 1 : 0);
      field.accept("slave_repl_offset", info.offset());
      field.accept("master_link_down_since_seconds", info.linkDownSeconds());
    }
    for (int i = 0; i < info.replicas().size(); i++) {
      NodeAddress replica = info.replicas().get(i);
      String state = world.node(replica).replication.up ? "online" : "wait_bgsave";
      field.accept(
          "slave" + i, "ip=" + replica.host() + ",port=" + replica.port() + ",state=" + state);
    }
    field.accept("master_replid", data.history());
    field.accept("master_replid2", data.former());
    field.accept("master_repl_offset", data.offset());
    field.accept("second_repl_offset", data.former().isEmpty() ? -1 : data.formerUntil() + 1);
    return text.append("# Keyspace\r\ndb0:keys=").append(data.keys()).toString();
  }
}
