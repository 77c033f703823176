package io.github.jedisfailover.acceptance.reads;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Writes the data that {@link ReplyParityIT} reads. A key is named {@code kind:history}, and a
 * {@link ParitySamples sample} runs on all keys of a kind, including deleted and expired ones. A
 * key without a kind provokes one {@link ReplyDifference}, and has its own samples.
 */
final class ParityWorkload {
  private static final Pattern KEY =
      Pattern.compile("(string|hll|hash|list|set|zset|geo|stream|vectors|array):[a-z-]+");

  /** This many elements exceed the default limit of every compact encoding. */
  private static final int LARGE = 600;

  private static final String LONG_VALUE = "long".repeat(50);

  private final ParityNode master;
  private final Set<String> keys = new TreeSet<>();
  private final Random random = new Random(1);

  ParityWorkload(ParityNode master) {
    this.master = master;
  }

  Set<String> keys() {
    return keys;
  }

  void write() {
    strings();
    hyperLogLogs();
    hashes();
    lists();
    sets();
    sortedSets();
    places();
    streams();
    scripts();
    if (master.has("HEXPIRE")) {
      expiringFields();
    }
    if (master.has("VADD")) {
      vectorSets();
    }
    if (master.has("ARSET")) {
      arrays();
    }
    expiryAndDeletion();
  }

  private void strings() {
    run(
        """
        MSET string:short ohmytext string:other mynewtext string:empty "" string:small-number 7
        SET string:large-number 9007199254740993
        INCRBY string:counter 41
        DECR string:counter
        INCRBYFLOAT string:float 0.1
        INCRBYFLOAT string:float 1e-17
        INCRBYFLOAT string:whole-float 3
        SET string:appended 12
        APPEND string:appended 34
        SETRANGE string:padded 300 text
        SETBIT string:bits 7 1
        SETBIT string:bits 2000 1
        BITFIELD string:bits OVERFLOW SAT INCRBY u8 8 300 SET i16 16 -2
        BITOP XOR string:combined string:bits string:short
        SET string:long %s
        SET string:shrunk %<s
        GETSET string:shrunk 5
        """
            .formatted(LONG_VALUE));
    if (master.has("INCREX")) {
      run("INCREX string:bounded BYFLOAT 0.3 EX 3600");
    }
  }

  private void hyperLogLogs() {
    fill("PFADD hll:sparse", 20, i -> "e" + i);
    fill("PFADD hll:dense", 5000, i -> "e" + i);
    run(
        """
        PFADD hll:cached a b c
        PFCOUNT hll:cached
        PFADD hll:outdated-cache a b c
        PFCOUNT hll:outdated-cache
        PFADD hll:outdated-cache d
        PFMERGE hll:merged hll:sparse hll:dense hll:cached
        PFADD counted-on-replicas a b c
        """);
  }

  private void hashes() {
    smallLargeAndShrunk("hash", "HSET", i -> "f" + i + " v" + i, "HDEL", i -> "f" + i);
    run(
        """
        HINCRBY hash:numbers f1 5
        HINCRBYFLOAT hash:numbers f2 0.1
        HINCRBYFLOAT hash:numbers f2 0.2
        HSETNX hash:numbers f3 007
        HSET hash:once-long f1 %s f2 b f3 c f4 d
        HSET hash:once-long f1 a
        """
            .formatted(LONG_VALUE));
  }

  private void expiringFields() {
    fill("HSET hash:small-expiring", 8, i -> "f" + i + " v" + i);
    fill("HSET hash:large-expiring", LARGE, i -> "f" + i + " v" + i);
    for (String key : List.of("hash:small-expiring", "hash:large-expiring")) {
      run(
          """
          HEXPIRE %s 3600 FIELDS 4 f1 f2 f3 f6
          HPEXPIRE %<s 1800000 LT FIELDS 1 f2
          HPERSIST %<s FIELDS 1 f3
          HSET %<s f6 overwritten
          HSET %<s f1 1
          HEXPIRE %<s 3600 FIELDS 1 f1
          HINCRBY %<s f1 2
          """
              .formatted(key));
      if (master.has("HSETEX")) {
        run("HSETEX " + key + " EX 3600 FIELDS 1 new v\nHGETEX " + key + " EX 900 FIELDS 1 f5");
      }
      long fields = (Long) master.send("HLEN " + key);
      run("HPEXPIRE " + key + " 1 FIELDS 1 f4");
      awaitReply("HLEN " + key, fields - 1);
    }
    run(
        """
        HSET expiring-float f1 0.1
        HEXPIRE expiring-float 3600 FIELDS 1 f1
        HINCRBYFLOAT expiring-float f1 0.2
        """);
  }

  private void lists() {
    fill("RPUSH list:small", 8, i -> "m" + i);
    fill("RPUSH list:numbers", 20, i -> "" + i * 7 % 10);
    fill("RPUSH list:large", LARGE, i -> "m" + i + " " + LONG_VALUE);
    fill("RPUSH list:shrunk", LARGE, i -> "m" + i + " " + LONG_VALUE);
    run(
        """
        LTRIM list:shrunk 0 49
        LINSERT list:large BEFORE m300 m1
        LSET list:large 100 replaced
        LREM list:large -20 %s
        LMOVE list:large list:moved RIGHT LEFT
        BLMOVE list:large list:moved RIGHT RIGHT 1
        BRPOP list:small 1
        SORT list:numbers DESC STORE list:sorted
        """
            .formatted(LONG_VALUE));
  }

  private void sets() {
    smallLargeAndShrunk("set", "SADD", i -> "m" + i, "SREM", i -> "m" + i);
    fill("SADD set:few-numbers", 20, i -> "" + i);
    fill("SADD set:many-numbers", LARGE, i -> "" + i);
    fill("SADD set:once-mixed", 20, i -> "" + i);
    fill("SADD set:popped", LARGE, i -> "m" + i);
    fill("MSET", LARGE, i -> "weight-m" + i + " " + i % 3);
    run(
        """
        SADD set:once-mixed text
        SREM set:once-mixed text
        SPOP set:popped
        SPOP set:popped 10
        SPOP set:popped 500
        SMOVE set:large set:small m599
        SINTERSTORE set:intersection set:large set:shrunk
        SUNIONSTORE set:union set:large set:few-numbers
        SDIFFSTORE set:difference set:large set:small
        SORT set:large BY nosort STORE list:from-set
        SORT set:large BY weight-* STORE list:by-weight
        SORT set:large BY weight-* ALPHA STORE stored-with-ties
        """);
  }

  private void sortedSets() {
    smallLargeAndShrunk("zset", "ZADD", i -> i / 3.0 + " m" + i, "ZREM", i -> "m" + i);
    fill("ZADD zset:ties", LARGE, i -> "0 m" + i);
    run(
        """
        ZADD zset:floats 0.1 m1 1e300 m2 -inf m3 inf m4 5e-324 m5 9007199254740993 m6
        ZINCRBY zset:floats 0.2 m1
        ZADD zset:large GT CH 500.5 m7
        ZPOPMAX zset:large 2
        BZPOPMIN zset:large 1
        ZREMRANGEBYSCORE zset:large 50 60
        ZUNIONSTORE zset:union 3 zset:large zset:small set:large WEIGHTS 0.1 0.7 1e-9
        ZINTERSTORE zset:intersection 2 zset:large set:popped AGGREGATE MAX
        ZDIFFSTORE zset:difference 2 zset:large zset:small
        ZRANGESTORE zset:range zset:large 0 20
        ZADD negative-zero -0 %s -0 m1
        ZREM negative-zero %<s
        """
            .formatted(LONG_VALUE));
  }

  private void places() {
    // Two members share each position, so their distances are equal.
    IntFunction<String> place = i -> (13 + i / 2 * 0.003) + " " + (38 + i / 2 * 0.001) + " m" + i;
    smallLargeAndShrunk("geo", "GEOADD", place, "ZREM", i -> "m" + i);
    run(
        """
        GEOSEARCHSTORE geo:nearby geo:large FROMMEMBER m1 BYRADIUS 9 km
        GEOSEARCHSTORE zset:distances geo:large FROMMEMBER m1 BYRADIUS 50 km COUNT 9 ANY STOREDIST
        """);
  }

  private void streams() {
    for (int i = 1; i <= LARGE; i++) {
      run("XADD stream:large " + i + "-1 n " + i);
      run("XADD stream:capped MAXLEN ~ 150 * f" + i % 7 + " " + i);
    }
    run(
        """
        XADD stream:small 1-1 a 1 b 2
        XADD stream:small * a 3
        XADD stream:emptied 1-1 a 1
        XTRIM stream:emptied MAXLEN 0
        XTRIM stream:large MINID ~ 150
        XTRIM stream:large MAXLEN 450
        XGROUP CREATE stream:large workers 0
        XGROUP CREATE stream:large auditors 0
        XGROUP CREATE stream:without-entries workers $ MKSTREAM
        XREADGROUP GROUP workers alice COUNT 20 STREAMS stream:large >
        XREADGROUP GROUP workers bob COUNT 20 STREAMS stream:large >
        XREADGROUP GROUP auditors carol COUNT 5 NOACK STREAMS stream:large >
        XACK stream:large workers 151-1 152-1
        XDEL stream:large 154-1 300-1
        XCLAIM stream:large workers bob 0 153-1
        XAUTOCLAIM stream:large workers dave 0 0 COUNT 3
        XREADGROUP GROUP workers alice STREAMS stream:large 0
        XREADGROUP GROUP workers alice STREAMS stream:large 0
        XREADGROUP GROUP workers poller STREAMS stream:without-entries >
        XGROUP CREATE stream:small workers 0
        XREADGROUP GROUP workers poller STREAMS stream:small >
        XREADGROUP GROUP workers poller STREAMS stream:small >
        """);
    if (master.has("XACKDEL")) {
      run("XACKDEL stream:large workers IDS 1 175-1\nXDELEX stream:large DELREF IDS 1 176-1");
    }
  }

  private void scripts() {
    String randomWrites =
        """
        redis.call('SET', KEYS[1], redis.call('TIME')[2] .. math.random(), 'EX', 3600)
        return redis.call('RPUSH', KEYS[2], unpack(redis.call('SRANDMEMBER', KEYS[3], 5)))
        """;
    send(List.of("EVAL", randomWrites, "3", "string:scripted", "list:scripted", "set:large"));
    run("MULTI\nINCR string:counter\nLPUSH list:scripted m1\nEXEC");
    if (master.has("FUNCTION")) {
      String library =
          """
          #!lua name=parity
          redis.register_function('write', function(KEYS) %s end)
          redis.register_function{function_name = 'read', flags = {'no-writes'},
            callback = function(keys, args) return redis.call(args[1], keys[1]) end}
          """;
      send(List.of("FUNCTION", "LOAD", library.formatted(randomWrites)));
      run("FCALL write 3 string:by-function list:by-function set:large");
    }
  }

  private void vectorSets() {
    for (int i = 0; i < 200; i++) {
      String vector =
          random
              .doubles(8, -1, 1)
              .mapToObj(Double::toString)
              .collect(joining(" ", "VALUES 8 ", ""));
      run("VADD vectors:quantized %s m%d SETATTR {\"n\":%<d}".formatted(vector, i));
      run("VADD vectors:exact %s m%d NOQUANT".formatted(vector, i));
      run("VADD vectors:binary %s m%d BIN".formatted(vector, i));
      run("VADD vectors:reduced REDUCE 4 %s m%d".formatted(vector, i));
    }
    for (int i = 100; i < 150; i++) {
      run("VREM vectors:quantized m" + i);
    }
    run(
        """
        VSETATTR vectors:exact m1 {"n":1}
        """);
  }

  private void arrays() {
    fill("ARSET array:small 0", 8, i -> "m" + i);
    fill("ARSET array:large 0", 5000, i -> "" + i);
    fill("ARSET array:shrunk 0", 5000, i -> "m" + i);
    fill("ARMSET array:sparse", 50, i -> i * i * i * 1000 + " " + i / 10.0);
    fill("ARRING array:ring 10", 25, i -> "" + i);
    run(
        """
        ARDELRANGE array:shrunk 8 4990
        ARDEL array:large 3 4000
        ARSEEK array:small 20
        ARINSERT array:small 0.1 %s
        """
            .formatted(LONG_VALUE));
  }

  private void expiryAndDeletion() {
    for (String kind : List.of("hash", "list", "set", "zset", "stream")) {
      run(
          """
          COPY %s:large %<s:expiring
          EXPIRE %<s:expiring 3600
          COPY %<s:large %<s:deleted
          UNLINK %<s:deleted
          COPY %<s:small %<s:expired
          RENAME %<s:expired %<s:renamed
          COPY %<s:small %<s:expired
          PEXPIRE %<s:expired 1
          """
              .formatted(kind));
      awaitReply("EXISTS " + kind + ":expired", 0);
    }
    run(
        """
        SET string:expiring a EX 3600
        SET string:expiring b KEEPTTL
        PSETEX string:prolonged 600000 a
        GETEX string:prolonged EX 7200
        SETEX string:persisted 600 a
        PERSIST string:persisted
        SET string:deleted a
        GETDEL string:deleted
        """);
    send(List.of("RESTORE", "hash:restored", "3600000", (String) master.send("DUMP hash:shrunk")));
  }

  /** The shrunk key keeps its large encoding until a server loads it from a snapshot. */
  private void smallLargeAndShrunk(
      String kind,
      String add,
      IntFunction<String> element,
      String remove,
      IntFunction<String> name) {
    fill(add + " " + kind + ":small", 8, element);
    fill(add + " " + kind + ":large", LARGE, element);
    fill(add + " " + kind + ":shrunk", LARGE, element);
    fill(remove + " " + kind + ":shrunk", LARGE - 20, i -> name.apply(i + 20));
  }

  private void fill(String start, int count, IntFunction<String> element) {
    run(IntStream.range(0, count).mapToObj(element).collect(joining(" ", start + " ", "")));
  }

  private void run(String lines) {
    lines.lines().map(ParityNode::words).forEach(this::send);
  }

  private void send(List<String> words) {
    words.stream().filter(KEY.asMatchPredicate()).forEach(keys::add);
    master.send(words);
  }

  private void awaitReply(String line, long reply) {
    await().pollInterval(Duration.ofMillis(1)).until(() -> master.send(line).equals(reply));
  }
}
