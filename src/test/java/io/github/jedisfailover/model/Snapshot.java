package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** The data of a server, with values in the form that {@link Replies} gives them. */
record Snapshot(Map<String, Entry> entries) {
  /** Returns the type, the expiry flag and the content of each key, without the padding. */
  private static final String READ =
      """
      local all = {}
      for i, key in ipairs(KEYS) do
        local kind = redis.call('TYPE', key).ok
        local content
        if kind == 'string' then content = {redis.call('GET', key)}
        elseif kind == 'list' then content = redis.call('LRANGE', key, 0, -1)
        elseif kind == 'set' then content = redis.call('SMEMBERS', key)
        elseif kind == 'hash' then content = redis.call('HGETALL', key)
        else content = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end
        if kind == 'set' then table.sort(content) end
        local entry = {kind, redis.call('PTTL', key) > 0 and 'expires' or 'persists'}
        for _, value in ipairs(content) do
          local padding = string.find(value, '~', 1, true)
          entry[#entry + 1] = padding and string.sub(value, 1, padding) .. #value or value
        end
        all[i] = entry
      end
      return all
      """;

  private static final Entry MARKER = new Entry("string", "expires", List.of(""));

  /** An idle client can delete its marker key between the scan and the read. */
  private static final Entry DELETED = new Entry("none", "persists", List.of());

  /** One key. The content of a hash or sorted set alternates between names and values. */
  record Entry(String type, String expiry, List<String> content) {}

  static Snapshot of(NodeAddress node) {
    Map<String, Entry> entries = new HashMap<>();
    try (Jedis jedis = Endpoints.connect(node)) {
      String cursor = ScanParams.SCAN_POINTER_START;
      do {
        ScanResult<String> page = jedis.scan(cursor, new ScanParams().count(50));
        List<?> read = (List<?>) jedis.evalReadonly(READ, page.getResult(), List.of());
        for (int i = 0; i < read.size(); i++) {
          List<String> words = ((List<?>) read.get(i)).stream().map(String::valueOf).toList();
          entries.put(
              page.getResult().get(i),
              new Entry(words.get(0), words.get(1), words.subList(2, words.size())));
        }
        cursor = page.getCursor();
      } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
    }
    return new Snapshot(entries);
  }

  /** Leaves out the keys that have the name, the value and the expiry of a marker key. */
  Snapshot withoutMarkerKeys() {
    Map<String, Entry> others = new HashMap<>(entries);
    others
        .entrySet()
        .removeIf(
            e ->
                e.getKey().matches("jedis-failover-sent-[^:]+")
                    && (MARKER.equals(e.getValue()) || DELETED.equals(e.getValue())));
    return new Snapshot(others);
  }

  /** Returns the elements of a list, or the single value of a modelled key of another type. */
  List<String> content(String key) {
    Entry entry = entries.get(key);
    if (entry == null) {
      return List.of();
    }
    List<String> content = entry.content();
    return entry.type().equals("list")
        ? content
        : content.subList(content.size() - 1, content.size());
  }
}
