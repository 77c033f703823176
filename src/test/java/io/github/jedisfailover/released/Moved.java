package io.github.jedisfailover.released;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces recorded addresses with those of this run. Hosts and ports are mapped separately. */
final class Moved {
  private static final Pattern WORD = Pattern.compile("\\b(127\\.0\\.0\\.\\d+|\\d{5})\\b");

  private final RedisServers servers;
  private final Map<String, String> words = new HashMap<>();

  /**
   * @param servers provides free ports
   */
  Moved(RedisServers servers) {
    this.servers = servers;
  }

  Moved to(String recorded, NodeAddress now) {
    NodeAddress before = NodeAddress.parse(recorded);
    words.put(before.host(), now.host());
    words.put(Integer.toString(before.port()), Integer.toString(now.port()));
    return this;
  }

  /** Maps the recorded addresses to unused ports. */
  Moved away(String... recorded) {
    String host = RedisServers.LOOPBACK;
    for (String address : recorded) {
      to(address, new NodeAddress(host, servers.ports().any(host)));
    }
    return this;
  }

  NodeAddress now(String recorded) {
    return NodeAddress.parse(text(recorded));
  }

  String text(String recorded) {
    return WORD.matcher(recorded).replaceAll(w -> words.getOrDefault(w.group(), w.group()));
  }
}
