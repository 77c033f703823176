package io.github.jedisfailover.model;

import java.util.EnumSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.resps.Tuple;
import redis.clients.jedis.util.KeyValue;

/** The methods of the Jedis API that programs call, directly and in a pipeline or transaction. */
enum Verb {
  INCRBY(
      Family.COUNTER,
      Effect.ADD,
      (j, c) -> j.incrBy(c.key(), c.increment()),
      (p, c) -> p.incrBy(c.key(), c.increment())),
  GET_COUNTER(Family.COUNTER, Effect.READ, (j, c) -> j.get(c.key()), (p, c) -> p.get(c.key())),
  HINCRBY(
      Family.HASH_COUNTER,
      Effect.ADD,
      (j, c) -> j.hincrBy(c.key(), "n", c.increment()),
      (p, c) -> p.hincrBy(c.key(), "n", c.increment())),
  HGET(
      Family.HASH_COUNTER,
      Effect.READ,
      (j, c) -> j.hget(c.key(), "n"),
      (p, c) -> p.hget(c.key(), "n")),
  ZINCRBY(
      Family.SCORE,
      Effect.ADD,
      (j, c) -> j.zincrby(c.key(), c.increment(), "n"),
      (p, c) -> p.zincrby(c.key(), c.increment(), "n")),
  ZSCORE(
      Family.SCORE,
      Effect.READ,
      (j, c) -> j.zscore(c.key(), "n"),
      (p, c) -> p.zscore(c.key(), "n")),
  RPUSH(
      Family.LIST,
      Effect.ADD,
      (j, c) -> j.rpush(c.key(), c.value()),
      (p, c) -> p.rpush(c.key(), c.value())),
  LLEN(Family.LIST, Effect.READ, (j, c) -> j.llen(c.key()), (p, c) -> p.llen(c.key())),
  LPOP(Family.LIST, Effect.TAKE, (j, c) -> j.lpop(c.key()), (p, c) -> p.lpop(c.key())),
  BLPOP(Family.LIST, Effect.TAKE, Verb::blockingPop, Verb::neverQueued),
  SET(
      Family.REGISTER,
      Effect.STORE,
      (j, c) -> j.set(c.key(), c.value()),
      (p, c) -> p.set(c.key(), c.value())),
  SET_WITH_EXPIRY(
      Family.REGISTER,
      Effect.STORE,
      (j, c) -> j.set(c.key(), c.value(), SetParams.setParams().ex(3600)),
      (p, c) -> p.set(c.key(), c.value(), SetParams.setParams().ex(3600))),
  GET(Family.REGISTER, Effect.READ, (j, c) -> j.get(c.key()), (p, c) -> p.get(c.key())),

  DEL(Effect.DELETE, (j, c) -> j.del(c.key()), (p, c) -> p.del(c.key())),
  UNLINK(Effect.DELETE, (j, c) -> j.unlink(c.key()), (p, c) -> p.unlink(c.key())),
  EXPIRE_NOW(Effect.DELETE, (j, c) -> j.pexpireAt(c.key(), 1), (p, c) -> p.pexpireAt(c.key(), 1)),
  EXPIRE_LATER(Effect.OTHER, (j, c) -> j.expire(c.key(), 3600), (p, c) -> p.expire(c.key(), 3600)),
  PERSIST(Effect.OTHER, (j, c) -> j.persist(c.key()), (p, c) -> p.persist(c.key())),

  EVAL(Family.COUNTER, Effect.ADD, Scripts.ADD),
  EVALSHA(
      Family.COUNTER,
      Effect.ADD,
      (j, c) -> j.evalsha(Scripts.ADD_SHA, c.keys(), c.scriptArguments()),
      (p, c) -> p.evalsha(Scripts.ADD_SHA, c.keys(), c.scriptArguments())),
  EVAL_WRITE_AND_FAIL(Family.COUNTER, Effect.ADD, Scripts.ADD_AND_FAIL),
  EVAL_FAIL(Family.NONE, Effect.OTHER, Scripts.FAIL),
  EVAL_SLOW(Family.COUNTER, Effect.ADD, Scripts.SLOW_ADD),
  EVAL_RO_SLOW(Family.COUNTER, Effect.READ, Scripts.SLOW_GET),
  EVAL_RO_ECHO(Family.NONE, Effect.READ, Scripts.ECHO),
  EVAL_PUBLISH(Family.NONE, Effect.PUBLISH, Scripts.PUBLISH),
  PUBLISH(
      Family.NONE,
      Effect.PUBLISH,
      (j, c) -> Session.publish(j, Deliveries.CHANNEL, c.token()),
      Verb::queuePublish),

  // These share a few keys, so they also produce WRONGTYPE and other error replies.
  APPEND(
      Family.SCRATCH,
      Effect.OTHER,
      (j, c) -> j.append(c.key(), "1"),
      (p, c) -> p.append(c.key(), "1")),
  DECR(Family.SCRATCH, Effect.OTHER, (j, c) -> j.decr(c.key()), (p, c) -> p.decr(c.key())),
  SET_NX(
      Family.SCRATCH,
      Effect.OTHER,
      (j, c) -> j.set(c.key(), c.token(), SetParams.setParams().nx()),
      (p, c) -> p.set(c.key(), c.token(), SetParams.setParams().nx())),
  GETDEL(Family.SCRATCH, Effect.OTHER, (j, c) -> j.getDel(c.key()), (p, c) -> p.getDel(c.key())),
  SADD(
      Family.SCRATCH,
      Effect.OTHER,
      (j, c) -> j.sadd(c.key(), c.token()),
      (p, c) -> p.sadd(c.key(), c.token())),
  SCARD(Family.SCRATCH, Effect.READ, (j, c) -> j.scard(c.key()), (p, c) -> p.scard(c.key())),
  ZADD(
      Family.SCRATCH,
      Effect.OTHER,
      (j, c) -> j.zadd(c.key(), c.size(), c.token()),
      (p, c) -> p.zadd(c.key(), c.size(), c.token())),
  ZRANGE(
      Family.SCRATCH,
      Effect.READ,
      (j, c) -> j.zrange(c.key(), 0, 4),
      (p, c) -> p.zrange(c.key(), 0, 4)),
  HSET(
      Family.SCRATCH,
      Effect.OTHER,
      (j, c) -> j.hset(c.key(), "f" + c.size() % 4, c.token()),
      (p, c) -> p.hset(c.key(), "f" + c.size() % 4, c.token())),
  HGETALL(Family.SCRATCH, Effect.READ, (j, c) -> j.hgetAll(c.key()), (p, c) -> p.hgetAll(c.key())),
  TYPE(Family.SCRATCH, Effect.READ, (j, c) -> j.type(c.key()), (p, c) -> p.type(c.key())),

  SHARED_INCR(
      Family.SHARED_COUNTER, Effect.ADD, (j, c) -> j.incr(c.key()), (p, c) -> p.incr(c.key())),
  SHARED_GET(
      Family.SHARED_COUNTER, Effect.READ, (j, c) -> j.get(c.key()), (p, c) -> p.get(c.key())),
  SHARED_RPUSH(
      Family.SHARED_QUEUE,
      Effect.ADD,
      (j, c) -> j.rpush(c.key(), c.value()),
      (p, c) -> p.rpush(c.key(), c.value())),
  SHARED_BLPOP(Family.SHARED_QUEUE, Effect.TAKE, Verb::blockingPop, Verb::neverQueued),

  // Programs get these only from Substitutes.
  FCALL(
      Family.COUNTER,
      Effect.ADD,
      (j, c) -> j.fcall(Scripts.ADD_FUNCTION, c.keys(), c.scriptArguments()),
      Verb::neverQueued),
  HGETALL_COUNTER(
      Family.HASH_COUNTER, Effect.READ, (j, c) -> j.hgetAll(c.key()).get("n"), Verb::neverQueued),
  ZRANGE_SCORE(
      Family.SCORE,
      Effect.READ,
      (j, c) ->
          j.zrangeWithScores(c.key(), 0, -1).stream().findFirst().map(Tuple::getScore).orElse(null),
      Verb::neverQueued),
  LRANGE(Family.LIST, Effect.READ, (j, c) -> j.lrange(c.key(), 0, -1).size(), Verb::neverQueued),
  SMEMBERS(
      Family.SCRATCH, Effect.READ, (j, c) -> new TreeSet<>(j.smembers(c.key())), Verb::neverQueued);

  /** The timeout of blocking commands. */
  static final int BLOCK_MILLIS = 50;

  /** What a command does to the model of its key. */
  enum Effect {
    READ,
    ADD,
    TAKE,
    STORE,
    DELETE,
    PUBLISH,
    /** The command writes, but changes nothing that a model tracks. */
    OTHER
  }

  private final List<Family> families;
  private final Effect effect;
  private final BiFunction<JedisCommands, Command, Object> direct;
  private final BiFunction<PipeliningBase, Command, Response<?>> queued;

  Verb(
      List<Family> families,
      Effect effect,
      BiFunction<JedisCommands, Command, Object> direct,
      BiFunction<PipeliningBase, Command, Response<?>> queued) {
    this.families = families;
    this.effect = effect;
    this.direct = direct;
    this.queued = queued;
  }

  Verb(
      Family family,
      Effect effect,
      BiFunction<JedisCommands, Command, Object> direct,
      BiFunction<PipeliningBase, Command, Response<?>> queued) {
    this(List.of(family), effect, direct, queued);
  }

  /** Defines a command that applies to keys of every type. */
  Verb(
      Effect effect,
      BiFunction<JedisCommands, Command, Object> direct,
      BiFunction<PipeliningBase, Command, Response<?>> queued) {
    this(Family.PRIVATE, effect, direct, queued);
  }

  /** Defines a script, which is sent with {@code EVAL_RO} if it only reads. */
  Verb(Family family, Effect effect, String script) {
    this(
        family,
        effect,
        (j, c) ->
            effect == Effect.READ
                ? j.evalReadonly(script, c.keys(), c.scriptArguments())
                : j.eval(script, c.keys(), c.scriptArguments()),
        (p, c) ->
            effect == Effect.READ
                ? p.evalReadonly(script, c.keys(), c.scriptArguments())
                : p.eval(script, c.keys(), c.scriptArguments()));
  }

  /** Returns the verbs that a program draws, which excludes the {@link Substitutes}. */
  static Stream<Verb> basic() {
    return EnumSet.range(INCRBY, SHARED_BLPOP).stream();
  }

  private static Object blockingPop(JedisCommands jedis, Command command) {
    KeyValue<String, String> popped = jedis.blpop(BLOCK_MILLIS / 1000.0, command.key());
    return popped == null ? null : popped.getValue();
  }

  private static Response<?> neverQueued(PipeliningBase batch, Command command) {
    throw new IllegalArgumentException(command + " must not be queued in " + batch);
  }

  private static Response<?> queuePublish(PipeliningBase batch, Command command) {
    return batch instanceof AbstractPipeline pipeline
        ? pipeline.publish(Deliveries.CHANNEL, command.token())
        : batch.sendCommand(Protocol.Command.PUBLISH, Deliveries.CHANNEL, command.token());
  }

  Object call(JedisCommands jedis, Command command) {
    return direct.apply(jedis, command);
  }

  Response<?> queue(PipeliningBase batch, Command command) {
    return queued.apply(batch, command);
  }

  List<Family> families() {
    return families;
  }

  Effect effect() {
    return effect;
  }

  boolean writes() {
    return effect != Effect.READ;
  }

  boolean isScript() {
    return name().startsWith("EVAL") || this == FCALL;
  }

  boolean blocks() {
    return this == BLPOP || this == SHARED_BLPOP;
  }

  boolean isSlow() {
    return this == EVAL_SLOW || this == EVAL_RO_SLOW;
  }

  boolean failsOnPurpose() {
    return this == EVAL_FAIL || this == EVAL_WRITE_AND_FAIL;
  }

  /** Whether the command sends a value whose size the program chooses. */
  boolean carriesValue() {
    return this == RPUSH || effect == Effect.STORE || this == EVAL_RO_ECHO;
  }
}
