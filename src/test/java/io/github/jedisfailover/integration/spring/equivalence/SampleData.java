package io.github.jedisfailover.integration.spring.equivalence;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/** Fills a server with two keys of each type, and describes what a call has made of them. */
final class SampleData {
  /** The keys ending in 1 have a single element, so that random choices are predictable. */
  private static final String FILL =
      """
      local r = redis.call
      r('FLUSHALL')
      r('MSET', 'value', '10', 'value1', '1', 'value2', 'b')
      r('RPUSH', 'list', 'a', 'b', 'c', 'a') r('RPUSH', 'list2', 'x')
      r('SADD', 'set', 'a', 'b', 'c') r('SADD', 'set1', 'a') r('SADD', 'set2', 'b', 'x')
      r('ZADD', 'zset', 1, 'a', 2, 'b', 3.5, 'c') r('ZADD', 'zset1', 1, 'a')
      r('ZADD', 'zset2', 5, 'b', 6, 'x')
      r('HSET', 'hash', 'z', '2', 'a', '1', 'm', '3', 'b', 'text', 'c', '4')
      r('HSET', 'hash1', 'a', '1')
      r('PFADD', 'hyperloglog', 'a', 'c') r('PFADD', 'hyperloglog2', 'x')
      r('GEOADD', 'geo', 13.4, 52.5, 'a', 13.41, 52.5, 'b')
      for i = 1, 30 do r('GEOADD', 'geo', 13.2 + i * 7 % 31 / 77, 52.4 + i / 150, 'p' .. i) end
      for i = 1, 4 do r('XADD', 'stream', i .. '-1', 'a', i) end
      r('XGROUP', 'CREATE', 'stream', 'group', '0')
      """;

  private static final String DESCRIBE =
      """
      local r, all = redis.call, {}
      local keys = r('KEYS', '*')
      table.sort(keys)
      for _, key in ipairs(keys) do
        local kind = r('TYPE', key).ok
        local data = kind == 'string' and r('GET', key)
          or kind == 'list' and r('LRANGE', key, 0, -1)
          or kind == 'set' and r('SORT', key, 'ALPHA')
          or kind == 'zset' and r('ZRANGE', key, 0, -1, 'WITHSCORES')
          or kind == 'hash' and r('HGETALL', key)
          or {r('XRANGE', key, '-', '+'), r('XINFO', 'GROUPS', key)}
        if string.sub(key, 1, 14) ~= 'jedis-failover' then
          local hours = math.floor(r('TTL', key) / 3600 + 0.5)
          local text = string.gsub(cjson.encode(data), '%d%d%d%d%d%d%d%d%d%d%d%d%d%-%d+', 'new ID')
          all[#all + 1] = key .. ':' .. hours .. ':' .. string.sub(redis.sha1hex(text), 1, 6)
        end
      end
      return table.concat(all, ' ')
      """;

  private SampleData() {}

  /** The first two entries of the stream are pending, and the second of them is deleted. */
  static void fill(Jedis server) {
    server.eval(FILL);
    server.sendCommand(Command.XREADGROUP, "GROUP group one COUNT 2 STREAMS stream >".split(" "));
    server.sendCommand(Command.XDEL, "stream", "2-1");
  }

  /** Returns each key with its hours to live and a hash of its data. */
  static String describe(Jedis server) {
    return (String) server.eval(DESCRIBE);
  }
}
