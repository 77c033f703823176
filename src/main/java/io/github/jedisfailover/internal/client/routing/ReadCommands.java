package io.github.jedisfailover.internal.client.routing;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * What Redis and its modules mark as read-only. A table of our own: Jedis has one since 7.1 only,
 * and marks it as internal. A look-up allocates, so it is never done per call of a known command.
 */
@NullMarked
final class ReadCommands {
  /** A word of a command with sub-commands stands behind a bar. */
  private static final Set<String> NAMES =
      Set.of(
          """
          ARCOUNT ARGET ARGETRANGE ARGREP ARINFO ARLASTITEMS ARLEN ARMGET ARNEXT AROP ARSCAN
          BF.CARD BF.DEBUG BF.EXISTS BF.INFO BF.MEXISTS BF.SCANDUMP BITCOUNT BITFIELD_RO BITPOS
          CF.COMPACT CF.COUNT CF.DEBUG CF.EXISTS CF.INFO CF.MEXISTS CF.SCANDUMP CMS.INFO CMS.QUERY
          DBSIZE DIGEST DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO FT.AGGREGATE
          FT.ALIASLIST FT.CONFIG|GET FT.CURSOR FT.CURSOR|DEL FT.CURSOR|GC FT.CURSOR|READ
          FT.DICTDUMP FT.EXPLAIN FT.EXPLAINCLI FT.GET FT.HYBRID FT.INFO FT.MGET FT.PROFILE
          FT.SEARCH FT.SPELLCHECK FT.SUGGET FT.SUGLEN FT.SYNDUMP FT.TAGVALS FT._LIST GEODIST
          GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS
          HEXPIRETIME HGET HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN
          HTTL HVALS JSON.ARRINDEX JSON.ARRLEN JSON.DEBUG JSON.GET JSON.MGET JSON.OBJKEYS
          JSON.OBJLEN JSON.RESP JSON.STRLEN JSON.TYPE KEYS LCS LINDEX LLEN LOLWUT LPOS LRANGE
          MEMORY|USAGE MGET OBJECT|ENCODING OBJECT|FREQ OBJECT|IDLETIME OBJECT|REFCOUNT
          PEXPIRETIME PFCOUNT PTTL RANDOMKEY SCAN SCARD SDIFF SDIFFCARD SEARCH.CLUSTERINFO
          SEARCH.CLUSTERREFRESH SEARCH.CLUSTERSET SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER
          SORT_RO SRANDMEMBER SSCAN STRLEN SUBSTR SUNION SUNIONCARD TDIGEST.BYRANK
          TDIGEST.BYREVRANK TDIGEST.CDF TDIGEST.INFO TDIGEST.MAX TDIGEST.MIN TDIGEST.QUANTILE
          TDIGEST.RANK TDIGEST.REVRANK TDIGEST.TRIMMED_MEAN TIMESERIES.CLUSTERSET
          TIMESERIES.REFRESHCLUSTER TOPK.COUNT TOPK.INFO TOPK.LIST TOPK.QUERY TOUCH TS.GET TS.INFO
          TS.MGET TS.MRANGE TS.MREVRANGE TS.NRANGE TS.NREVRANGE TS.QUERYINDEX TS.QUERYLABELS
          TS.RANGE TS.READ TS.REVRANGE TTL TYPE VCARD VDIM VEMB VGETATTR VINFO VISMEMBER VLINKS
          VRANDMEMBER VRANGE VSIM XINFO|CONSUMERS XINFO|GROUPS XINFO|STREAM XLEN XPENDING XRANGE
          XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE
          ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN
          ZSCORE ZUNION _FT.CONFIG _FT.DEBUG
          """
              .trim()
              .split("\\s+"));

  /** Reads too, but may wait for data. */
  private static final String WAITING = "XREAD";

  private ReadCommands() {}

  /** Whether the server itself would run the command on a read-only replica without waiting. */
  static boolean readsOnly(CommandArguments command) {
    String name = CommandNames.name(command);
    return NAMES.contains(name) || NAMES.contains(name + "|" + CommandNames.upper(command, 1));
  }

  /** Whether a second run finds the data as the first one did, also if it waited for them. */
  static boolean changesNothing(CommandArguments command) {
    return readsOnly(command) || CommandNames.name(command).equals(WAITING);
  }
}
