package io.github.jedisfailover.internal.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a Redis server says of itself in a reply to {@code INFO}, or in a section of it. Each field
 * that is read has its method here and nowhere else. What is missing or unreadable is empty: what
 * to make of that, the readers decide.
 */
public final class NodeInfo {
  public static final NodeInfo NONE = parse("");

  private static final Predicate<String> REPLICA = Pattern.compile("slave\\d+").asMatchPredicate();
  private static final Predicate<String> DATABASE = Pattern.compile("db\\d+").asMatchPredicate();

  private final String text;
  private volatile Map<String, String> fields; // null as long as single ones will do

  /**
   * A replica as its master lists it.
   *
   * @param lagSeconds -1 if unknown
   */
  public record Replica(NodeAddress address, String state, long lagSeconds) {}

  private NodeInfo(String text, Map<String, String> fields) {
    this.text = text;
    this.fields = fields;
  }

  /** Never fails. */
  public static NodeInfo parse(String text) {
    return new NodeInfo(text, null);
  }

  private static Map<String, String> all(String text) {
    Map<String, String> fields = new LinkedHashMap<>();
    text.lines()
        .forEach(
            line -> {
              int colon = line.indexOf(':');
              if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
              }
            });
    return Collections.unmodifiableMap(fields);
  }

  /** What stands behind this field; for those who read line by line, as Sentinel does. */
  public NodeInfo after(String name) {
    Map<String, String> rest = new LinkedHashMap<>();
    fields().entrySet().stream()
        .dropWhile(f -> !f.getKey().equals(name))
        .skip(1)
        .forEach(f -> rest.put(f.getKey(), f.getValue()));
    return new NodeInfo(text, Collections.unmodifiableMap(rest));
  }

  /** The reply as it came. */
  public String text() {
    return text;
  }

  /** By name, in the order of the reply. */
  public Map<String, String> fields() {
    Map<String, String> known = fields;
    if (known == null) {
      known = all(text);
      fields = known;
    }
    return known;
  }

  /** Empty if there is none of this name. */
  public String field(String name) {
    Map<String, String> known = fields;
    return known == null ? find(name) : known.getOrDefault(name, "");
  }

  /** Some reads wait for this: they need a few fields, and no map. */
  private String find(String name) {
    for (int line = 0; line >= 0 && line < text.length(); line = next(line)) {
      int colon = line + name.length();
      if (text.startsWith(name, line) && colon < text.length() && text.charAt(colon) == ':') {
        int end = next(line) < 0 ? text.length() : next(line) - 1;
        boolean windows = end > colon + 1 && text.charAt(end - 1) == '\r';
        return text.substring(colon + 1, windows ? end - 1 : end);
      }
    }
    return "";
  }

  /** Where the line after this one begins; negative if it is the last. */
  private int next(int line) {
    int end = text.indexOf('\n', line);
    return end < 0 ? -1 : end + 1;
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
    return id.chars().allMatch(c -> c == '0') ? "" : id;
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
    return values(REPLICA).flatMap(line -> replica(line).stream()).toList();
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
    return text.contains("# Keyspace") ? OptionalLong.of(sum("keys")) : OptionalLong.empty();
  }

  /** The numbers of those that have keys. */
  public List<Integer> databases() {
    return fields().keySet().stream()
        .filter(DATABASE)
        .map(name -> (int) Parsed.number(name.substring(2)).orElse(0))
        .toList();
  }

  private long sum(String part) {
    return values(DATABASE)
        .mapToLong(db -> Parsed.number(parts(db).getOrDefault(part, "")).orElse(0))
        .sum();
  }

  private Stream<String> values(Predicate<String> names) {
    return fields().entrySet().stream()
        .filter(f -> names.test(f.getKey()))
        .map(Map.Entry::getValue);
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
