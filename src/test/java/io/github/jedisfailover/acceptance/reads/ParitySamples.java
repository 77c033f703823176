package io.github.jedisfailover.acceptance.reads;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reads that {@link ReplyParityIT} sends, listed by the difference that their replies may have.
 * {@code <hash>} stands for each hash of the {@link ParityWorkload}, and {@code <key>} for each of
 * its keys. A line that starts with a Redis version uses an option that older servers lack.
 *
 * <p>A sample is compared only while the client routes it to replicas. Those of {@code XPENDING}
 * and {@code XINFO} would fail then.
 */
final class ParitySamples {
  private static final Pattern LINE = Pattern.compile("(?:([\\d.]+) )?(.+)");
  private static final Pattern KIND = Pattern.compile("<(\\w+)>");

  record Sample(String since, String line, ReplyDifference difference) {
    List<String> words() {
      return ParityNode.words(line);
    }

    /** Whether this is a sample of the command. A subcommand follows a bar. */
    boolean invokes(String command) {
      return (line + " ").startsWith(command.replace('|', ' ') + " ");
    }

    boolean runsOn(ParityNode server) {
      return server.has(words().get(0)) && server.isAtLeast(since);
    }

    /** The kind of keys that the placeholder stands for, or an empty string if there is none. */
    String kind() {
      Matcher placeholder = KIND.matcher(line);
      return placeholder.find() ? placeholder.group(1) : "";
    }

    List<String> on(String key) {
      return ParityNode.words(KIND.matcher(line).replaceAll(key));
    }

    List<List<String>> invocations(Collection<String> keys) {
      String kind = kind();
      return kind.isEmpty()
          ? List.of(words())
          : keys.stream()
              .filter(key -> kind.equals("key") || key.startsWith(kind + ":"))
              .map(this::on)
              .toList();
    }
  }

  private static final Map<ReplyDifference, String> LINES = new EnumMap<>(ReplyDifference.class);

  static {
    LINES.put(
        ReplyDifference.NONE,
        """
        EXISTS <key>
        TYPE <key>
        EXPIRETIME <key>
        PEXPIRETIME <key>
        MGET <key> string:short missing

        GET <string>
        STRLEN <string>
        GETRANGE <string> 1 -2
        SUBSTR <string> 0 3
        DIGEST <string>
        LCS <string> string:other IDX WITHMATCHLEN
        GETBIT <string> 7
        BITCOUNT <string>
        7 BITCOUNT <string> 3 30 BIT
        BITPOS <string> 1
        BITFIELD_RO <string> GET u8 8 GET i16 16

        GET <hll>
        PFCOUNT <hll> hll:sparse
        PFCOUNT <hll>

        HGET <hash> f1
        HMGET <hash> f1 f2 f4 missing
        HEXISTS <hash> f1
        HLEN <hash>
        HSTRLEN <hash> f1
        HEXPIRETIME <hash> FIELDS 4 f1 f2 f3 f4
        HPEXPIRETIME <hash> FIELDS 7 f1 f2 f3 f4 f5 f6 new
        HGETALL hash:small

        LRANGE <list> 0 -1
        LINDEX <list> -2
        LLEN <list>
        LPOS <list> m1 RANK -1 COUNT 0
        SORT_RO <list> ALPHA DESC LIMIT 0 50
        SORT_RO <list> BY nosort

        SCARD <set>
        SISMEMBER <set> m1
        SMISMEMBER <set> m1 1 missing
        SINTERCARD 2 <set> set:large LIMIT 100
        SMEMBERS set:few-numbers
        SORT_RO <set> ALPHA
        SORT_RO <set> BY weight-* GET # GET weight-*

        ZCARD <zset>
        ZCOUNT <zset> (0 100
        ZLEXCOUNT zset:ties [m1 (m3
        ZSCORE <zset> m1
        ZMSCORE <zset> m1 m2 m5 missing
        ZRANK <zset> m2
        7.2 ZRANK <zset> m2 WITHSCORE
        ZREVRANK <zset> m2
        ZRANGE <zset> 0 -1 WITHSCORES
        ZRANGE <zset> +inf 1 BYSCORE REV LIMIT 1 20
        ZREVRANGE <zset> 0 20 WITHSCORES
        ZRANGEBYSCORE <zset> -inf 5 WITHSCORES LIMIT 0 20
        ZREVRANGEBYSCORE <zset> 5 -inf WITHSCORES LIMIT 0 20
        ZRANGEBYLEX zset:ties [m1 (m3
        ZREVRANGEBYLEX zset:ties + - LIMIT 5 20
        ZDIFF 2 <zset> zset:small WITHSCORES
        ZINTER 3 <zset> zset:shrunk set:large WEIGHTS 0.1 0.7 1e-9 WITHSCORES
        ZUNION 3 <zset> zset:shrunk set:shrunk WEIGHTS 0.1 0.7 1e-9 WITHSCORES
        ZINTERCARD 2 <zset> set:large
        SORT_RO <zset> BY nosort LIMIT 0 20

        GEOPOS <geo> m1 m7 missing
        GEOHASH <geo> m1 m7
        GEODIST <geo> m1 m7 km
        GEOSEARCH <geo> FROMLONLAT 13.01 38 BYBOX 20 20 km WITHCOORD WITHDIST WITHHASH
        GEOSEARCH <geo> FROMLONLAT 13.01 38 BYRADIUS 50 km COUNT 5 ANY
        GEORADIUS_RO <geo> 13.01 38 50 km WITHDIST COUNT 15 ASC
        GEORADIUSBYMEMBER_RO <geo> m1 10 km DESC

        XLEN <stream>
        XRANGE <stream> - +
        XREVRANGE <stream> + - COUNT 20
        XPENDING stream:large workers
        XPENDING stream:large workers - + 100
        XINFO STREAM stream:large FULL
        XINFO GROUPS stream:large
        XINFO CONSUMERS stream:large workers
        XINFO CONSUMERS stream:small workers

        EVAL_RO "return redis.call('ZRANGE', KEYS[1], 0, 20, 'WITHSCORES')" 1 <zset>
        FCALL_RO read 1 <string> GET

        VCARD <vectors>
        VDIM <vectors>
        VEMB <vectors> m2
        VEMB <vectors> m2 RAW
        VGETATTR <vectors> m1
        VISMEMBER <vectors> m120
        VRANGE <vectors> - + 1000

        ARCOUNT <array>
        ARLEN <array>
        ARNEXT <array>
        ARGET <array> 1
        ARMGET <array> 0 3 20 8000
        ARGETRANGE <array> 0 30
        ARSCAN <array> 0 1000000000 LIMIT 100
        ARGREP <array> 0 10000 GLOB *1 LIMIT 100 WITHVALUES
        ARLASTITEMS <array> 5 REV
        AROP <array> 0 1000000000 SUM
        ARINFO <array>
        """);
    LINES.put(
        ReplyDifference.ORDER,
        """
        HGETALL <hash>
        SMEMBERS <set>
        SINTER <set> set:union
        SUNION <set> set:small
        SDIFF <set> set:small
        SORT_RO <set> BY nosort
        SORT_RO <set> BY weight-* ALPHA
        KEYS *
        EVAL_RO "return redis.call('HKEYS', KEYS[1])" 1 <hash>
        FCALL_RO read 1 <set> SMEMBERS
        """);
    LINES.put(
        ReplyDifference.RANDOM,
        """
        RANDOMKEY
        HRANDFIELD <hash>
        HRANDFIELD <hash> 5 WITHVALUES
        HRANDFIELD <hash> -30
        SRANDMEMBER <set>
        SRANDMEMBER <set> 10
        SRANDMEMBER <set> -30
        ZRANDMEMBER <zset>
        ZRANDMEMBER <zset> 10 WITHSCORES
        VRANDMEMBER <vectors>
        VRANDMEMBER <vectors> 10
        """);
    LINES.put(
        ReplyDifference.REMAINING_TIME,
        """
        TTL <key>
        PTTL <key>
        HTTL <hash> FIELDS 4 f1 f2 f3 f4
        HPTTL <hash> FIELDS 4 f1 f2 f3 f4
        """);
    LINES.put(ReplyDifference.SERIALIZATION, "DUMP <key>");
    LINES.put(ReplyDifference.ENCODING, "OBJECT ENCODING <key>\nOBJECT REFCOUNT <key>");
    LINES.put(ReplyDifference.CACHED_CARDINALITY, "GET counted-on-replicas");
    LINES.put(ReplyDifference.STORED_TIES, "LRANGE stored-with-ties 0 -1");
    LINES.put(ReplyDifference.LOST_FIELD_TTL, "HPEXPIRETIME expiring-float FIELDS 1 f1");
    LINES.put(ReplyDifference.SIGN_OF_ZERO, "ZRANGE negative-zero 0 -1 WITHSCORES");
    LINES.put(ReplyDifference.INTERNAL_STATISTICS, "ARINFO <array> FULL");
  }

  private ParitySamples() {}

  static List<Sample> all() {
    return LINES.entrySet().stream()
        .flatMap(
            entry ->
                LINE.matcher(entry.getValue())
                    .results()
                    .map(
                        m ->
                            new Sample(
                                m.group(1) == null ? "6" : m.group(1), m.group(2), entry.getKey())))
        .toList();
  }
}
