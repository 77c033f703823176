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
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A parsed reply to {@code INFO}, or to one of its sections. Each field that the library reads has
 * its accessor here. A missing or malformed field is empty, and the caller decides what that means.
 */
@NullMarked
public final class NodeInfo {
  public static final NodeInfo NONE = parse("");

  private static final Pattern MODULE = Pattern.compile("(?m)^module:name=(?!vectorset,|lua,)");
  private static final String COMMAND_PREFIX = "cmdstat_";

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
   * @param offset the last one that it has acknowledged; -1 if unknown
   */
  public record Replica(NodeAddress address, String state, long lagSeconds, long offset) {}

  /** How often a command has failed in its execution, and how often it was rejected before. */
  public record CommandErrors(String command, long failed, long rejected) {}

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

  /** Returns the fields after this one, for callers that depend on their order as Sentinel does. */
  public NodeInfo after(String name) {
    return new NodeInfo(text, index, Math.min(find(name) + 3, end), end);
  }

  /** Returns the unparsed reply. */
  public String text() {
    return text;
  }

  /** Returns the values by field name, in the order of the reply. */
  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = first; i < end; i += 3) {
      fields.put(name(i), value(i));
    }
    return Collections.unmodifiableMap(fields);
  }

  /** Returns the value of a field, or an empty string if it is missing. */
  public String field(String name) {
    int i = find(name);
    return i < end ? value(i) : "";
  }

  /** Whether {@code min-replicas-to-write} is set, and no replica counts for it. */
  public boolean hasNoGoodReplica() {
    return number("min_slaves_good_slaves").orElse(1) == 0;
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

  /**
   * Returns the server's own version, not the Redis version that Valkey reports for compatibility.
   */
  public String version() {
    String own = field(serverName() + "_version");
    return own.isEmpty() ? field("redis_version") : own;
  }

  /** Returns {@code valkey}, or {@code redis} if the server reports no name. */
  public String serverName() {
    String name = field("server_name");
    return name.isEmpty() ? "redis" : name;
  }

  /** Returns the version for display, such as {@code 7.0.15} or {@code valkey 8.1.1}. */
  public String release() {
    String name = serverName();
    return name.equals("redis") ? version() : name + " " + version();
  }

  /**
   * Whether the server has a configuration file and modules from files. Redis lists its built-in
   * vector sets as a module, and Valkey its Lua engine.
   */
  public boolean rewritesModules() {
    return !field("config_file").isEmpty() && hasModules(text);
  }

  /** Whether an unparsed reply lists modules from files. */
  public static boolean hasModules(String reply) {
    return reply.contains("module:name=") && MODULE.matcher(reply).find();
  }

  /** Returns {@code standalone}, {@code cluster} or {@code sentinel}. Valkey renames the field. */
  public String mode() {
    String mode = field("redis_mode");
    return mode.isEmpty() ? field("server_mode") : mode;
  }

  /** Whether this reply comes from a Sentinel or a monitor. */
  public boolean sentinel() {
    return mode().equals("sentinel");
  }

  /** Returns the run ID, which changes with each restart. */
  public String runId() {
    return field("run_id");
  }

  public boolean loading() {
    return field("loading").equals("1");
  }

  public boolean master() {
    return field("role").equals("master");
  }

  /** This is not the negation of {@link #master()}, because a reply may lack the role. */
  public boolean replica() {
    return field("role").equals("slave");
  }

  /**
   * Returns the offset that a master has written, or that a replica has applied. A replica may have
   * received more.
   */
  public OptionalLong offset() {
    return number(master() ? "master_repl_offset" : "slave_repl_offset");
  }

  /** Returns the offset under the replication ID {@link #history()}, for either role. */
  public OptionalLong written() {
    return number("master_repl_offset");
  }

  /** Whether the append-only file is enabled. */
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

  /** Returns the time since the process started. */
  public OptionalLong uptimeSeconds() {
    return number("uptime_in_seconds");
  }

  /** Returns the replication ID. Nodes with the same ID hold the same data up to their offsets. */
  public String history() {
    return field("master_replid");
  }

  /**
   * Returns the previous replication ID, or an empty string. For a promoted replica, it is the ID
   * of its former master.
   */
  public String formerHistory() {
    String id = field("master_replid2");
    return id.replace("0", "").isEmpty() ? "" : id;
  }

  /** Returns the first offset that does not belong to the previous replication ID. */
  public OptionalLong formerUntil() {
    return number("second_repl_offset");
  }

  /** Returns the master that a replica replicates from. */
  public Optional<NodeAddress> masterAddress() {
    return Parsed.address(field("master_host"), field("master_port"));
  }

  public boolean linkUp() {
    return field("master_link_status").equalsIgnoreCase("up");
  }

  /** Returns how long the replication link has been down, or -1 if it was never up. */
  public OptionalLong linkDownSeconds() {
    return number("master_link_down_since_seconds");
  }

  /** Whether a replica is in a full resynchronization. */
  public Optional<Boolean> syncing() {
    return switch (field("master_sync_in_progress")) {
      case "0" -> Optional.of(false);
      case "1" -> Optional.of(true);
      default -> Optional.empty();
    };
  }

  /** Returns the replica priority. The lowest value is promoted first, and 0 is never promoted. */
  public OptionalLong priority() {
    return number("slave_priority");
  }

  /** Whether Sentinels may name this replica to clients. */
  public boolean announced() {
    return number("replica_announced").orElse(1) != 0;
  }

  /** Returns the server's wall clock in microseconds, at the time of this reply. */
  public OptionalLong clockMicros() {
    return number("server_time_usec");
  }

  /** Returns how many commands have failed on a replication link or in the append-only file. */
  public OptionalLong unexpectedErrors() {
    return number("unexpected_error_replies");
  }

  /** Returns how many errors the server has replied to any client. */
  public OptionalLong totalErrors() {
    return number("total_error_replies");
  }

  /** Returns one entry for each line of the section {@code commandstats}. */
  public List<CommandErrors> commandErrors() {
    List<CommandErrors> commands = new ArrayList<>();
    for (int i = first; i < end; i += 3) {
      if (text.startsWith(COMMAND_PREFIX, index[i])) {
        Map<String, String> parts = parts(value(i));
        commands.add(
            new CommandErrors(
                name(i).substring(COMMAND_PREFIX.length()),
                Parsed.number(parts.getOrDefault("failed_calls", "")).orElse(0),
                Parsed.number(parts.getOrDefault("rejected_calls", "")).orElse(0)));
      }
    }
    return commands;
  }

  /** Whether {@code INFO commandstats} shows a successful call of the command. */
  public boolean hasExecuted(String command) {
    Map<String, String> parts = parts(field(COMMAND_PREFIX + command));
    return Parsed.number(parts.getOrDefault("calls", "")).orElse(0)
        > Parsed.number(parts.getOrDefault("failed_calls", "")).orElse(0);
  }

  /** Returns the listed replicas that have a valid address. */
  public List<Replica> replicas() {
    List<Replica> replicas = new ArrayList<>();
    numbered("slave").values().forEach(line -> replica(line).ifPresent(replicas::add));
    return List.copyOf(replicas);
  }

  /**
   * Returns the connections that {@code WAIT} counts. The channels of a full sync are not online.
   */
  public List<ReplicationLink> onlineLinks() {
    return numbered("slave").values().stream()
        .map(NodeInfo::parts)
        .filter(p -> "online".equals(p.get("state")))
        .map(
            p ->
                ReplicationLink.of(
                    p.getOrDefault("ip", ""),
                    p.getOrDefault("port", ""),
                    p.getOrDefault("offset", "")))
        .toList();
  }

  /** Returns the distinct addresses of the stream readers that announce no port. */
  public List<String> readersWithoutPort() {
    return onlineLinks().stream()
        .filter(link -> !link.hasPort())
        .map(ReplicationLink::address)
        .distinct()
        .toList();
  }

  /** Skips the second connection that a replica of Redis 8 or Valkey 8 opens for a full sync. */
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
                    Parsed.number(parts.getOrDefault("lag", "")).orElse(-1),
                    Parsed.number(parts.getOrDefault("offset", "")).orElse(-1)));
  }

  /** Returns the number of keys in all databases, or empty if the reply lacks that section. */
  public OptionalLong keys() {
    return text.lastIndexOf("# Keyspace") >= 0
        ? OptionalLong.of(sum("keys"))
        : OptionalLong.empty();
  }

  /** Returns the numbers of the databases that contain keys. */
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

  /** Parses a value such as {@code ip=10.0.0.1,port=6379}. */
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
