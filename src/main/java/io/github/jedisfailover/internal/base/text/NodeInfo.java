package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * What a Redis server says of itself in a reply to {@code INFO}, or in a section of it. Each field
 * that is read has its method here and nowhere else. What is missing or unreadable is empty: what
 * to make of that, the readers decide.
 */
@NullMarked
public final class NodeInfo {
  public static final NodeInfo NONE = parse("");

  private final String text;

  /** Three offsets into the text for each field: its start, its colon and its end. */
  private final int[] index;

  /** The part of the index that this instance uses. */
  private final int first;

  private final int end;

  /**
   * A replica as its master lists it.
   *
   * @param lagSeconds -1 if unknown
   */
  public record Replica(NodeAddress address, String state, long lagSeconds) {}

  private NodeInfo(String text, int[] index, int first, int end) {
    this.text = text;
    this.index = index;
    this.first = first;
    this.end = end;
  }

  /**
   * Never fails. Indexes the lines in one pass, and creates strings only for fields that are read.
   */
  public static NodeInfo parse(String text) {
    char[] chars = text.toCharArray();
    int[] index = new int[3 * (chars.length / 20 + 1)];
    int size = 0;
    int start = 0;
    int colon = -1;
    for (int i = 0; i <= chars.length; i++) {
      int c = i < chars.length ? chars[i] : '\n';
      if (c == ':' && colon < 0) {
        colon = i;
      } else if (c == '\n' || c == '\r') {
        if (colon > start) {
          index = size < index.length ? index : Arrays.copyOf(index, 2 * size);
          index[size++] = start;
          index[size++] = colon;
          index[size++] = i;
        }
        start = i + 1;
        colon = -1;
      }
    }
    return new NodeInfo(text, index, 0, size);
  }

  /** What stands behind this field; for those who read line by line, as Sentinel does. */
  public NodeInfo after(String name) {
    return new NodeInfo(text, index, Math.min(find(name) + 3, end), end);
  }

  /** The reply as it came. */
  public String text() {
    return text;
  }

  /** By name, in the order of the reply. */
  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = first; i < end; i += 3) {
      fields.put(name(i), value(i));
    }
    return Collections.unmodifiableMap(fields);
  }

  /** Empty if there is none of this name. */
  public String field(String name) {
    int i = find(name);
    return i < end ? value(i) : "";
  }

  private int find(String name) {
    int length = name.length();
    int i = first;
    while (i < end && (index[i + 1] - index[i] != length || !text.startsWith(name, index[i]))) {
      i += 3;
    }
    return i;
  }

  private String name(int i) {
    return text.substring(index[i], index[i + 1]);
  }

  private String value(int i) {
    return text.substring(index[i + 1] + 1, index[i + 2]);
  }

  /** The fields whose name is this prefix and a number, such as {@code db0}. */
  private Map<String, String> numbered(String prefix) {
    Map<String, String> found = new LinkedHashMap<>();
    for (int i = first; i < end; i += 3) {
      int digits = index[i + 1];
      while (digits > index[i]
          && text.charAt(digits - 1) >= '0'
          && text.charAt(digits - 1) <= '9') {
        digits--;
      }
      if (digits < index[i + 1]
          && digits - index[i] == prefix.length()
          && text.startsWith(prefix, index[i])) {
        found.put(name(i), value(i));
      }
    }
    return found;
  }

  public OptionalLong number(String name) {
    return Parsed.number(field(name));
  }

  /** Of Valkey its own, and not that of the Redis which it answers like. */
  public String version() {
    String own = field(serverName() + "_version");
    return own.isEmpty() ? field("redis_version") : own;
  }

  /** {@code valkey}, or {@code redis}, which does not say its name. */
  public String serverName() {
    String name = field("server_name");
    return name.isEmpty() ? "redis" : name;
  }

  /** For people: {@code 7.0.15}, {@code valkey 8.1.1}. */
  public String release() {
    String name = serverName();
    return name.equals("redis") ? version() : name + " " + version();
  }

  /** Another one after each start of the process. */
  public String runId() {
    return field("run_id");
  }

  public boolean loading() {
    return field("loading").equals("1");
  }

  public boolean master() {
    return field("role").equals("master");
  }

  /** Not simply the opposite: a reply may have no role. */
  public boolean replica() {
    return field("role").equals("slave");
  }

  /** What a master has written; what a replica has run, which is less than what it has read. */
  public OptionalLong offset() {
    return number(master() ? "master_repl_offset" : "slave_repl_offset");
  }

  /** How far it is in its {@link #history()}, whatever its role. */
  public OptionalLong written() {
    return number("master_repl_offset");
  }

  /** Whether each write goes to a file that is read at the next start. */
  public boolean appendOnly() {
    return field("aof_enabled").equals("1");
  }

  /** The size of the append-only file. */
  public OptionalLong appendOnlyBytes() {
    return number("aof_current_size");
  }

  /** The number of keys in the last snapshot that it loaded; empty before Redis 7.0. */
  public OptionalLong keysLoaded() {
    return number("rdb_last_load_keys_loaded");
  }

  /** Whether a {@code FAILOVER} command is in progress. */
  public boolean inFailover() {
    String state = field("master_failover_state");
    return !state.isEmpty() && !state.equals("no-failover");
  }

  /** Since the start of the process. */
  public OptionalLong uptimeSeconds() {
    return number("uptime_in_seconds");
  }

  /** Nodes with the same one hold the same data up to their offsets. */
  public String history() {
    return field("master_replid");
  }

  /** The one before, which this one continues: whose copy a promoted replica was. */
  public String formerHistory() {
    String id = field("master_replid2");
    return id.replace("0", "").isEmpty() ? "" : id;
  }

  /** The first offset that is not in the former history. */
  public OptionalLong formerUntil() {
    return number("second_repl_offset");
  }

  /** Whom a replica copies. */
  public Optional<NodeAddress> masterAddress() {
    return Parsed.address(field("master_host"), field("master_port"));
  }

  public boolean linkUp() {
    return field("master_link_status").equalsIgnoreCase("up");
  }

  /** -1 if the link was never up. */
  public OptionalLong linkDownSeconds() {
    return number("master_link_down_since_seconds");
  }

  /** Whether a replica is getting a new copy of all data. */
  public Optional<Boolean> syncing() {
    return switch (field("master_sync_in_progress")) {
      case "0" -> Optional.of(false);
      case "1" -> Optional.of(true);
      default -> Optional.empty();
    };
  }

  /** Among the replicas: the lowest is promoted first, 0 never. */
  public OptionalLong priority() {
    return number("slave_priority");
  }

  /** Whether Sentinels may name this replica to clients. */
  public boolean announced() {
    return number("replica_announced").orElse(1) != 0;
  }

  /** Those that can be named. */
  public List<Replica> replicas() {
    List<Replica> replicas = new ArrayList<>();
    numbered("slave").values().forEach(line -> replica(line).ifPresent(replicas::add));
    return List.copyOf(replicas);
  }

  /** The second connection over which a replica of Redis 8 or Valkey 8 gets its copy is none. */
  private static Optional<Replica> replica(String line) {
    String[] old = line.split(","); // before Redis 2.8: address, port, state
    Map<String, String> parts =
        line.contains("ip=") || old.length < 3
            ? parts(line)
            : Map.of("ip", old[0], "port", old[1], "state", old[2]);
    if ("rdb-channel".equals(parts.get("type"))) {
      return Optional.empty();
    }
    return Parsed.address(parts.getOrDefault("ip", ""), parts.getOrDefault("port", ""))
        .map(
            address ->
                new Replica(
                    address,
                    parts.getOrDefault("state", ""),
                    Parsed.number(parts.getOrDefault("lag", "")).orElse(-1)));
  }

  /** In all databases; empty if the reply is without that section. */
  public OptionalLong keys() {
    return text.lastIndexOf("# Keyspace") >= 0
        ? OptionalLong.of(sum("keys"))
        : OptionalLong.empty();
  }

  /** The numbers of those that have keys. */
  public List<Integer> databases() {
    return numbered("db").keySet().stream()
        .map(name -> (int) Parsed.number(name.substring(2)).orElse(0))
        .toList();
  }

  private long sum(String part) {
    long sum = 0;
    for (String database : numbered("db").values()) {
      sum += Parsed.number(parts(database).getOrDefault(part, "")).orElse(0);
    }
    return sum;
  }

  /** {@code ip=10.0.0.1,port=6379} and the like. */
  private static Map<String, String> parts(String value) {
    Map<String, String> parts = new HashMap<>();
    for (String part : value.split(",")) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        parts.put(part.substring(0, equals), part.substring(equals + 1));
      }
    }
    return parts;
  }
}
