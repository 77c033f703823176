package io.github.jedisfailover.internal.client.routing;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * The table of commands: the traits that follow from a command's name alone, as one bit each. Rules
 * that also read the arguments have their own classes.
 *
 * <p>A lookup reads an array for Jedis' {@link Command} constants and for other enums, such as
 * those of modules. Only a command that is not an enum constant needs an allocation, for its name.
 * Thread-safe.
 */
@NullMarked
public final class CommandTraits {
  /** How a command must be given to have a trait. */
  private enum Match {
    /** Any command with a listed name has the trait, in upper or lower case. */
    NAME,
    /** Only Jedis' {@link Command} constant has the trait. A raw command of that name does not. */
    CONSTANT
  }

  /**
   * A trait and its commands. They are listed by name, because a Jedis release may lack some of the
   * constants. A name that ends with {@code *} is a prefix.
   */
  public enum Trait {
    /**
     * Redis or a module flags the command as read-only. A subcommand follows a bar. Jedis has such
     * a table only since 7.1, and marks it as internal.
     */
    READ_ONLY(
        Match.NAME,
        """
        ARCOUNT ARGET ARGETRANGE ARGREP ARINFO ARLASTITEMS ARLEN ARMGET ARNEXT AROP ARSCAN BF.CARD
        BF.DEBUG BF.EXISTS BF.INFO BF.MEXISTS BF.SCANDUMP BITCOUNT BITFIELD_RO BITPOS CF.COMPACT
        CF.COUNT CF.DEBUG CF.EXISTS CF.INFO CF.MEXISTS CF.SCANDUMP CMS.INFO CMS.QUERY DBSIZE
        DIGEST DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO FT.AGGREGATE FT.ALIASLIST
        FT.CONFIG|GET FT.CURSOR FT.CURSOR|DEL FT.CURSOR|GC FT.CURSOR|READ FT.DICTDUMP FT.EXPLAIN
        FT.EXPLAINCLI FT.GET FT.HYBRID FT.INFO FT.MGET FT.PROFILE FT.SEARCH FT.SPELLCHECK
        FT.SUGGET FT.SUGLEN FT.SYNDUMP FT.TAGVALS FT._LIST GEODIST GEOHASH GEOPOS
        GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HEXPIRETIME HGET
        HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS
        JSON.ARRINDEX JSON.ARRLEN JSON.DEBUG JSON.GET JSON.MGET JSON.OBJKEYS JSON.OBJLEN JSON.RESP
        JSON.STRLEN JSON.TYPE KEYS LCS LINDEX LLEN LOLWUT LPOS LRANGE MEMORY|USAGE MGET
        OBJECT|ENCODING OBJECT|FREQ OBJECT|IDLETIME OBJECT|REFCOUNT PEXPIRETIME PFCOUNT PTTL
        RANDOMKEY SCAN SCARD SDIFF SDIFFCARD SEARCH.CLUSTERINFO SEARCH.CLUSTERREFRESH
        SEARCH.CLUSTERSET SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER
        SSCAN STRLEN SUBSTR SUNION SUNIONCARD TDIGEST.BYRANK TDIGEST.BYREVRANK TDIGEST.CDF
        TDIGEST.INFO TDIGEST.MAX TDIGEST.MIN TDIGEST.QUANTILE TDIGEST.RANK TDIGEST.REVRANK
        TDIGEST.TRIMMED_MEAN TIMESERIES.CLUSTERSET TIMESERIES.REFRESHCLUSTER TOPK.COUNT TOPK.INFO
        TOPK.LIST TOPK.QUERY TOUCH TS.GET TS.INFO TS.MGET TS.MRANGE TS.MREVRANGE TS.NRANGE
        TS.NREVRANGE TS.QUERYINDEX TS.QUERYLABELS TS.RANGE TS.READ TS.REVRANGE TTL TYPE VCARD VDIM
        VEMB VGETATTR VINFO VISMEMBER VLINKS VRANDMEMBER VRANGE VSIM XINFO|CONSUMERS XINFO|GROUPS
        XINFO|STREAM XLEN XPENDING XRANGE XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT
        ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX
        ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION _FT.CONFIG _FT.DEBUG
        """),

    /** The command changes nothing, but may block until there is data. */
    BLOCKING_READ(Match.NAME, "XREAD"),

    /** The command must run on the master although it is flagged as read-only. */
    MASTER_ONLY_READ(
        Match.NAME,
        // A cursor, or a dump iterator, is valid only on the node that returned it.
        "SCAN HSCAN SSCAN ZSCAN BF.SCANDUMP CF.SCANDUMP FT.CURSOR",
        // These may block a pooled connection for data that reaches a replica late.
        "XREAD TS.READ",
        // These describe the node and not the data, so the replies would vary between calls.
        "DBSIZE LOLWUT MEMORY",
        // These change the node that runs them, or its settings.
        "TOUCH READONLY CF.COMPACT BF.DEBUG CF.DEBUG JSON.DEBUG FT.CONFIG FT.PROFILE",
        // SCRIPT LOAD is not replicated, so a replica answers NOSCRIPT. Functions are replicated.
        "EVALSHA_RO",
        // These administer search and time series clusters, or debug a module.
        "_FT.* SEARCH.CLUSTER* TIMESERIES.*"),

    /**
     * A replica that has caught up can still give another reply than the master. It serves the read
     * only if the master does not respond, or the policy excludes it.
     *
     * <p>The other reads of modules stay on replicas. JSON documents keep the order of their keys.
     * Bloom filters, cuckoo filters and count-min sketches use fixed seeds and no random numbers.
     * The lists of time series are sorted, and a t-digest stores its exact extremes. {@code
     * VRANDMEMBER} is random on every node.
     */
    UNREPLICATED_READ(
        Match.NAME,
        // Redis does not replicate delivery counts and idle times.
        "XPENDING XINFO",
        // A VADD that changes an element is not replicated, and each node builds a random graph.
        "VEMB VGETATTR VINFO VLINKS VSIM",
        // Jedis returns these in the order of the node's hash table, and applications page them.
        "HKEYS HVALS",
        // Each node has its own order of ties, indexing progress and settings. Only a read at the
        // master keeps a temporary index and its documents from expiring.
        "FT.*",
        // TOPK.ADD is replicated as sent, and draws random numbers.
        "TOPK.COUNT TOPK.LIST TOPK.QUERY",
        // A read or a snapshot compresses one node's digest, which changes its later estimates.
        """
        TDIGEST.BYRANK TDIGEST.BYREVRANK TDIGEST.CDF TDIGEST.INFO TDIGEST.QUANTILE TDIGEST.RANK
        TDIGEST.REVRANK TDIGEST.TRIMMED_MEAN
        """,
        // Up to Redis 8.8, a replica gives TS.INCRBY and TS.DECRBY the time of its own clock.
        """
        TS.GET TS.INFO TS.MGET TS.MRANGE TS.MREVRANGE TS.NRANGE TS.NREVRANGE TS.RANGE TS.REVRANGE
        """),

    /** The read of a module's key gives the same reply each time only on one node. */
    NODE_DEPENDENT_READ(
        Match.NAME, "FT.SUGGET FT.TAGVALS TOPK.* TDIGEST.* TS.GET TS.RANGE TS.REVRANGE VSIM"),

    /** The read searches the index in its first argument. A query follows. */
    SEARCH(Match.NAME, "FT.SEARCH FT.AGGREGATE FT.HYBRID"),

    /** The reply is in the order of a hash table, whose seed differs between server processes. */
    HASH_ORDERED_READ(Match.NAME, "HGETALL HKEYS HVALS SMEMBERS SINTER SUNION SDIFF KEYS DUMP"),

    /** With {@code BY}, the elements of a set that have no distinct weights stay in that order. */
    SORTING_READ(Match.NAME, "SORT_RO"),

    /** The command runs a script or a function. Its second argument is the number of keys. */
    SCRIPT(Match.NAME, "EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO"),

    /** A replica may run the command only with some subcommands, or without some option. */
    ROUTED_BY_ARGUMENTS(Match.NAME, "OBJECT XINFO FT.AGGREGATE FT.HYBRID"),

    /**
     * The read takes about the same time for a key of any size. If it is slow, another command
     * keeps the node busy. Any other read may itself be the cause.
     */
    QUICK_READ(
        Match.CONSTANT,
        """
        GET MGET EXISTS TYPE TTL PTTL EXPIRETIME PEXPIRETIME STRLEN GETRANGE SUBSTR GETBIT HGET
        HMGET HEXISTS HLEN HSTRLEN LLEN SCARD SISMEMBER SMISMEMBER ZCARD ZSCORE ZMSCORE ZRANK
        ZREVRANK XLEN DBSIZE PING
        """),

    /** The read runs code or works through many keys, and so often keeps a healthy node busy. */
    EXPENSIVE_READ(
        Match.NAME,
        """
        EVAL_RO EVALSHA_RO FCALL_RO KEYS SORT_RO LCS SDIFF SINTER SINTERCARD SUNION ZDIFF ZINTER
        ZINTERCARD ZUNION FT.*
        """),

    /**
     * The command concerns the server or the connection, or reaches only current subscribers.
     * {@code EXEC} is judged by the commands that it runs.
     */
    NO_DATA_WRITE(
        Match.NAME,
        """
        ACL ASKING AUTH BGREWRITEAOF BGSAVE CLIENT CLUSTER COMMAND CONFIG DEBUG DISCARD ECHO EXEC
        FAILOVER HELLO HOTKEYS INFO LASTSAVE LATENCY MEMORY MODULE MONITOR MULTI OBJECT PING
        PSUBSCRIBE PSYNC PUBLISH PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE REPLCONF REPLICAOF
        RESET ROLE SAVE SCRIPT SELECT SENTINEL SHUTDOWN SLAVEOF SLOWLOG SPUBLISH SSUBSCRIBE
        SUBSCRIBE SUNSUBSCRIBE SYNC TIME UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH XINFO
        CLUSTERSCAN COMMANDLOG PFSELFTEST STRALGO
        """),

    /** The write changes only keys among its arguments, even if it has no retry class. */
    NAMES_ITS_KEYS(
        Match.NAME,
        """
        ARDEL ARDELRANGE ARINSERT ARMSET ARRING ARSEEK ARSET GEOADD HEXPIRE HEXPIREAT HPEXPIRE
        HPEXPIREAT HSETEX MIGRATE MSETEX PFDEBUG RESTORE-ASKING SET VADD VREM VSETATTR XCFGSET
        XGROUP XIDMPRECORD XNACK XSETID ZADD
        """),

    /** The arguments decide whether the command writes. */
    WRITES_BY_ARGUMENTS(Match.NAME, "BITFIELD GEORADIUS GEORADIUSBYMEMBER SORT FUNCTION"),

    /** The master replicates the write whatever the data are, unless it replies with an error. */
    ALWAYS_REPLICATED(
        Match.CONSTANT,
        """
        SETEX PSETEX MSET INCR INCRBY INCRBYFLOAT DECR DECRBY APPEND HSET HMSET HINCRBY
        HINCRBYFLOAT LPUSH RPUSH
        """),

    /**
     * The command takes elements from a queue without blocking, and changes nothing if the queue is
     * empty.
     */
    POP(Match.NAME, "LPOP RPOP LMPOP LMOVE LMOVEM RPOPLPUSH SPOP ZPOPMIN ZPOPMAX ZMPOP ZMOVE"),

    /** The command is like a {@link #POP}, but may block at the server. */
    BLOCKING_POP(
        Match.NAME,
        """
        BLPOP BRPOP BLMPOP BLMOVE BLMOVEM BRPOPLPUSH BZPOPMIN BZPOPMAX BZMPOP BZMOVE XREADGROUP
        """),

    /** The command is not a pop, but its reply may also give the caller a job or a lock. */
    JOB_OR_LOCK(Match.NAME, "XREAD XCLAIM XAUTOCLAIM GETDEL HGETDEL SETNX"),

    /** The command delivers a message. A replica delivers it too. */
    PUBLISHES(Match.NAME, "PUBLISH SPUBLISH"),

    /**
     * The write may have effects outside the dataset: a script may publish messages, and {@code
     * MIGRATE} writes to another server.
     */
    EXTERNAL_WRITE(Match.NAME, "EVAL EVALSHA FCALL MIGRATE"),

    /** The command blocks until replicas or disks have the writes of its connection. */
    AWAITS_WRITES(Match.NAME, "WAIT WAITAOF"),

    /** The command begins, guards or ends a transaction. */
    TRANSACTION_CONTROL(Match.NAME, "MULTI EXEC DISCARD WATCH UNWATCH"),

    /**
     * The command may use a shared connection. It leaves no state on the connection, does not
     * block, and returns no more values than it names.
     */
    MULTIPLEXED(
        Match.CONSTANT,
        """
        APPEND BITFIELD BITFIELD_RO DECR DECRBY DEL EXISTS EXPIRE EXPIREAT EXPIRETIME GEOADD
        GEODIST GEOHASH GEOPOS GET GETBIT GETDEL GETEX GETRANGE GETSET HDEL HEXISTS HGET HINCRBY
        HINCRBYFLOAT HLEN HMGET HMSET HSET HSETNX HSTRLEN INCR INCRBY INCRBYFLOAT LLEN LMOVE LPUSH
        LPUSHX MGET MSET MSETNX PERSIST PEXPIRE PEXPIREAT PEXPIRETIME PFADD PSETEX PTTL PUBLISH
        RENAME RENAMENX RPOPLPUSH RPUSH RPUSHX SADD SCARD SET SETBIT SETEX SETNX SISMEMBER
        SMISMEMBER SMOVE SREM STRLEN TOUCH TTL TYPE UNLINK XACK XADD XDEL XLEN ZADD ZCARD ZCOUNT
        ZINCRBY ZMSCORE ZRANK ZREM ZREVRANK ZSCORE
        """),

    /** The command may use a shared connection if it has no count argument. */
    MULTIPLEXED_WITHOUT_COUNT(Match.CONSTANT, "LPOP RPOP SPOP SRANDMEMBER ZPOPMAX ZPOPMIN"),

    /** The command runs a script that may write. */
    MULTIPLEXED_SCRIPT(Match.CONSTANT, "EVAL EVALSHA FCALL"),

    /** The command reads one collection without a cursor, and does not block. */
    MULTIPLEXED_COLLECTION_READ(
        Match.CONSTANT,
        """
        GEOSEARCH HEXPIRETIME HGETALL HKEYS HPEXPIRETIME HPTTL HRANDFIELD HTTL HVALS LINDEX LPOS
        LRANGE SMEMBERS SRANDMEMBER XRANGE XREVRANGE ZLEXCOUNT ZRANDMEMBER ZRANGE ZRANGEBYLEX
        ZRANGEBYSCORE ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE
        """),

    /**
     * The read's reply can change without an invalidation: it depends on time or chance, on keys
     * that are not among its arguments, or on state whose changes Redis does not report.
     */
    UNTRACKED_READ(
        Match.NAME,
        """
        TTL PTTL HTTL HPTTL RANDOMKEY SRANDMEMBER HRANDFIELD ZRANDMEMBER VRANDMEMBER OBJECT XINFO
        XPENDING DUMP KEYS SORT_RO EVAL_RO EVALSHA_RO FCALL_RO FT.* TS.MGET TS.MRANGE TS.MREVRANGE
        TS.QUERY*
        """),
    /** The write changes keys without invalidating them. */
    UNTRACKED_WRITE(Match.NAME, "SWAPDB"),
    /** The command selects the database or the user for the commands that follow. */
    CHANGES_LATER_COMMANDS(Match.NAME, "SELECT AUTH RESET"),

    /** The commands that follow depend on this connection, so no other can replay them. */
    BINDS_CONNECTION(
        Match.NAME, "MULTI WATCH SELECT AUTH RESET CLIENT SUBSCRIBE PSUBSCRIBE SSUBSCRIBE MONITOR"),

    /** The reply tells the caller nothing about the data, so later reads need not wait for it. */
    REVEALS_NO_DATA(
        Match.CONSTANT,
        """
        PING ECHO INFO ROLE TIME AUTH HELLO SELECT CLIENT COMMAND LASTSAVE RESET UNWATCH DISCARD
        """);

    private final long bit = 1L << ordinal();
    private final Match match;
    private final List<String> names;

    Trait(Match match, String... names) {
      this.match = match;
      this.names = List.of(String.join(" ", names).trim().split("\\s+"));
    }

    List<String> names() {
      return names;
    }

    /** Whether this trait is among those that {@link CommandTraits#of} returned. */
    boolean isIn(long traits) {
      return (traits & bit) != 0;
    }
  }

  private record Prefix(String text, long bit) {}

  private static final Prefix[] PREFIXES = prefixes();
  private static final Map<String, Long> BY_NAME = byName();
  private static final long CONSTANTS_ONLY =
      Arrays.stream(Trait.values())
          .filter(t -> t.match == Match.CONSTANT)
          .mapToLong(t -> t.bit)
          .sum();
  private static final long[] BY_ORDINAL =
      Arrays.stream(Command.values()).mapToLong(c -> listed(CommandNames.upper(c))).toArray();

  /**
   * Only enum constants are cached, because their number is bounded. A map would keep the class
   * loader of an application's enum alive.
   */
  private static final ClassValue<long[]> OTHER_ENUMS =
      new ClassValue<>() {
        @Override
        protected long[] computeValue(Class<?> type) {
          return Arrays.stream(type.getEnumConstants())
              .mapToLong(c -> ofName(CommandNames.upper((ProtocolCommand) c)))
              .toArray();
        }
      };

  private CommandTraits() {}

  public static boolean has(CommandArguments command, Trait trait) {
    ProtocolCommand name = command.getCommand();
    return (trait.match == Match.NAME || name instanceof Command) && trait.isIn(of(name));
  }

  /** Whether a replica may run the command, and Redis reports every change of its reply. */
  public static boolean isTrackable(ProtocolCommand command) {
    long traits = of(command);
    return Trait.READ_ONLY.isIn(traits)
        && !Trait.MASTER_ONLY_READ.isIn(traits)
        && !Trait.UNTRACKED_READ.isIn(traits);
  }

  /** Returns all traits of a command, so that a rule can test several with one lookup. */
  static long of(ProtocolCommand command) {
    if (command instanceof Command known) {
      return BY_ORDINAL[known.ordinal()];
    }
    if (!(command instanceof Enum<?> constant)) {
      return ofName(CommandNames.upper(command));
    }
    return OTHER_ENUMS.get(constant.getDeclaringClass())[constant.ordinal()];
  }

  /** Returns the traits of a raw command with this upper-case name. */
  static long ofName(String name) {
    return listed(name) & ~CONSTANTS_ONLY;
  }

  private static long listed(String name) {
    long traits = BY_NAME.getOrDefault(name, 0L);
    for (Prefix prefix : PREFIXES) {
      if (name.startsWith(prefix.text)) {
        traits |= prefix.bit;
      }
    }
    return traits;
  }

  private static Map<String, Long> byName() {
    Map<String, Long> table = new HashMap<>();
    for (Trait trait : Trait.values()) {
      trait.names.forEach(name -> table.merge(name, trait.bit, (a, b) -> a | b));
    }
    return table;
  }

  private static Prefix[] prefixes() {
    return Arrays.stream(Trait.values())
        .flatMap(
            trait ->
                trait.names.stream()
                    .filter(name -> name.endsWith("*"))
                    .map(name -> new Prefix(name.replace("*", ""), trait.bit)))
        .toArray(Prefix[]::new);
  }
}
