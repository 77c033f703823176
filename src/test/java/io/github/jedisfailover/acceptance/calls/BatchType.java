package io.github.jedisfailover.acceptance.calls;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/** The types through which an application sends pipelines and transactions. */
enum BatchType {
  CLIENT,
  REDIS_CLIENT,
  AS_POOL,
  /** Spring's transactions since Boot 4.1. */
  SPRING;

  /** Returns the replies, with an exception for each error. */
  List<Object> pipeline(RedisFailoverClient redis, List<String> commands) {
    try (Jedis jedis = redis.asPool().getResource();
        AbstractPipeline pipeline =
            switch (this) {
              case CLIENT, SPRING -> redis.pipelined();
              case REDIS_CLIENT -> redis.as(RedisClient.class).pipelined();
              case AS_POOL -> jedis.pipelined();
            }) {
      List<Response<Object>> responses = commands.stream().map(c -> queue(pipeline, c)).toList();
      pipeline.sync();
      return responses.stream().map(BatchType::reply).toList();
    }
  }

  List<Object> transaction(RedisFailoverClient redis, List<String> commands) {
    return inTransaction(
        redis,
        transaction -> {
          List<Response<Object>> responses =
              commands.stream().map(c -> queue(transaction, c)).toList();
          transaction.exec();
          return responses.stream().map(BatchType::reply).toList();
        });
  }

  <T> T inTransaction(RedisFailoverClient redis, Function<AbstractTransaction, T> body) {
    try (Jedis jedis = redis.asPool().getResource();
        AbstractTransaction transaction =
            switch (this) {
              case CLIENT -> redis.multi();
              case REDIS_CLIENT -> redis.as(RedisClient.class).multi();
              case AS_POOL -> jedis.multi();
              case SPRING -> SpringCalls.MULTI.marked(redis::multi);
            }) {
      return body.apply(transaction);
    }
  }

  private static Response<Object> queue(PipeliningBase batch, String command) {
    String[] words = command.split(" ");
    CommandArguments arguments = new CommandArguments(Protocol.Command.valueOf(words[0]));
    Stream.of(words).skip(1).forEach(arguments::add);
    return batch.executeCommand(new CommandObject<>(arguments, BuilderFactory.ENCODED_OBJECT));
  }

  private static Object reply(Response<Object> response) {
    try {
      return response.get();
    } catch (JedisDataException e) {
      return e;
    }
  }
}
