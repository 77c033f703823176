package io.github.jedisfailover.model;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/** Pushes or publishes unique tokens, and compares each call's outcome with its effect. */
final class TokenWriter {
  /** The name of both the list and the channel. */
  static final String TARGET = "tokens";

  private final Style style;
  private final int number;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Map<String, JedisException> failed = new ConcurrentHashMap<>();
  private volatile boolean stopping;
  private volatile boolean ended;

  /** How a token is sent. */
  enum Style {
    SINGLE,
    PIPELINE,
    TRANSACTION,
    PUBLISH
  }

  TokenWriter(Style style, int number) {
    this.style = style;
    this.number = number;
  }

  void keepWriting(Client client) {
    try {
      for (int i = 0; !stopping; i++) {
        String token = style + ":" + number + ":" + i;
        try (Session session = client.session()) {
          write(session, token);
          acknowledged.add(token);
        } catch (JedisException e) {
          failed.put(token, e);
        }
        Waiting.hold(20);
      }
    } finally {
      ended = true;
    }
  }

  private void write(Session session, String token) {
    switch (style) {
      case SINGLE -> session.commands().rpush(TARGET, token);
      case PUBLISH -> Session.publish(session.commands(), TARGET, token);
      case PIPELINE -> {
        try (AbstractPipeline pipeline = session.pipeline()) {
          Response<Long> response = pipeline.rpush(TARGET, token);
          pipeline.sync();
          response.get();
        }
      }
      case TRANSACTION -> {
        try (AbstractTransaction transaction = session.transaction(Optional.empty())) {
          Response<Long> response = transaction.rpush(TARGET, token);
          transaction.exec();
          response.get();
        }
      }
    }
  }

  int acknowledged() {
    return acknowledged.size();
  }

  void stop() {
    stopping = true;
  }

  boolean hasEnded() {
    return ended;
  }

  void audit(Collection<String> pushed, Collection<String> received, Violations violations) {
    boolean publishes = style == Style.PUBLISH;
    Collection<String> effects = publishes ? received : pushed;
    for (String token : acknowledged) {
      int count = Collections.frequency(effects, token);
      String detail = token + " was acknowledged and took effect " + count + " times";
      if (count > 1) {
        violations.add(Violation.Kind.APPLIED_TWICE, detail);
      } else if (count == 0) {
        violations.add(
            publishes ? Violation.Kind.MESSAGE_LOST : Violation.Kind.ACKNOWLEDGED_WRITE_LOST,
            detail);
      }
    }
    failed.forEach(
        (token, failure) -> {
          int count = Collections.frequency(effects, token);
          String detail = token + " took effect " + count + " times after " + failure;
          if (count > 1) {
            violations.add(Violation.Kind.APPLIED_TWICE, detail);
          } else if (count == 1 && Outcome.saysNotApplied(failure)) {
            violations.add(Violation.Kind.APPLIED_DESPITE_REFUSAL, detail);
          }
        });
  }
}
