package io.github.jedisfailover.released;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Queries a monitor as a Sentinel client does. */
final class VoterPort {
  private static final String BUSY = "ERR the monitor is busy";
  private static final int ATTEMPTS = 60;

  private final HostAndPort address;
  private final JedisClientConfig login;

  /**
   * @param password {@code null} for none
   */
  VoterPort(NodeAddress address, String password) {
    this.address = new HostAndPort(address.host(), address.port());
    this.login =
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP2)
            .socketTimeoutMillis(10_000)
            .password(password)
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .build();
  }

  /**
   * Retries if the monitor replies that it is busy, which it does after 1 s on an overloaded
   * machine.
   */
  <T> T ask(Function<Jedis, T> question) {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      try {
        return askOnce(question);
      } catch (JedisDataException e) {
        if (!BUSY.equals(e.getMessage())) {
          throw e;
        }
      }
    }
    return askOnce(question);
  }

  private <T> T askOnce(Function<Jedis, T> question) {
    try (Jedis jedis = new Jedis(address, login)) {
      return question.apply(jedis);
    }
  }

  Map<String, String> master(String group) {
    return ask(jedis -> jedis.sentinelMaster(group));
  }

  /** The other voters. */
  List<Map<String, String>> sentinels(String group) {
    return ask(jedis -> jedis.sentinelSentinels(group));
  }

  /** Sends {@code SENTINEL} with these arguments, and returns a string, a number or a list. */
  Object sentinel(String... words) {
    return ask(jedis -> SafeEncoder.encodeObject(jedis.sendCommand(Command.SENTINEL, words)));
  }

  /** Requests a vote as a candidate does, and returns the ID that received the vote. */
  String vote(NodeAddress master, long epoch, String candidate) {
    String port = Integer.toString(master.port());
    String question = "is-master-down-by-addr";
    Object answer = sentinel(question, master.host(), port, Long.toString(epoch), candidate);
    return ((List<?>) answer).get(1).toString();
  }

  /** Publishes a hello as another voter does, with the fields of the released version. */
  void hello(String... fields) {
    String message = String.join(",", fields);
    ask(jedis -> jedis.publish("__sentinel__:hello", message));
  }

  /** Returns the monitor's view of all groups as sorted lines in the format of its state file. */
  List<String> facts() {
    List<String> facts = new ArrayList<>();
    facts.add("sentinel myid " + ask(Jedis::sentinelMyId));
    for (Map<String, String> master : ask(Jedis::sentinelMasters)) {
      String name = master.get("name");
      facts.add("sentinel monitor " + name + " " + at(master));
      facts.add("sentinel config-epoch " + name + " " + master.get("config-epoch"));
      ask(jedis -> jedis.sentinelReplicas(name))
          .forEach(r -> facts.add("sentinel known-replica " + name + " " + at(r)));
      sentinels(name)
          .forEach(
              s ->
                  facts.add(
                      "sentinel known-sentinel " + name + " " + at(s) + " " + s.get("runid")));
    }
    return facts.stream().sorted().toList();
  }

  private static String at(Map<String, String> instance) {
    return instance.get("ip") + " " + instance.get("port");
  }
}
