package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;

/**
 * The master is frozen for several socket timeouts and resumes without a failover. A subscriber
 * must receive each message once, and no write may be applied twice.
 *
 * @param writes how each of the writing threads writes
 * @param messages how many messages another process publishes during the stall
 */
record MasterStallTrial(
    List<TokenWriter.Style> writes, int messages, int socketTimeoutMillis, int millis)
    implements Trial {
  private static final String LAST_MESSAGE = "last";

  static MasterStallTrial draw(Draw draw) {
    return new MasterStallTrial(
        Stream.generate(() -> draw.oneOf(TokenWriter.Style.values()))
            .limit(draw.between(0, 5))
            .toList(),
        draw.magnitude(1, 60),
        draw.oneOf(700, 1000),
        draw.magnitude(2500, 6000));
  }

  @Override
  public void run(TrialRun run) {
    RedisNode master = run.deployment().group().master();
    // The subscriber holds a connection of the pool.
    Setup setup =
        run.setup()
            .withoutWriteRetries(
                run.setup().poolSize() + 1, Duration.ofMillis(socketTimeoutMillis));
    List<String> published = IntStream.range(0, messages).mapToObj(i -> "message" + i).toList();
    List<TokenWriter> writers =
        IntStream.range(0, writes.size()).mapToObj(i -> new TokenWriter(writes.get(i), i)).toList();
    Subscriber subscriber = new Subscriber();
    try (Client client = Client.open(setup, run.deployment().endpoints(), new CacheProbe());
        Jedis other = Endpoints.connect(master.address())) {
      run.start("the subscriber", () -> subscriber.listen(client));
      run.awaitTasks("the client does not subscribe", subscriber::isSubscribed);
      writers.forEach(writer -> run.start("a writer", () -> writer.keepWriting(client)));
      awaitWrites(run, writers);
      stall(run, master, other, published);
      awaitWrites(run, writers);
      writers.forEach(TokenWriter::stop);
      run.require(
          "a write does not return", () -> writers.stream().allMatch(TokenWriter::hasEnded));
      run.require(
          "the subscription does not continue",
          () -> {
            other.publish(TokenWriter.TARGET, LAST_MESSAGE);
            return subscriber.ended;
          });
      run.join();
      Leftovers.check(client, run.violations());
      List<String> pushed = other.lrange(TokenWriter.TARGET, 0, -1);
      writers.forEach(writer -> writer.audit(pushed, subscriber.received, run.violations()));
    } finally {
      writers.forEach(TokenWriter::stop);
    }
    for (String message : published) {
      int count = Collections.frequency(subscriber.received, message);
      if (count != 1) {
        run.violations()
            .add(
                count == 0 ? Violation.Kind.MESSAGE_LOST : Violation.Kind.APPLIED_TWICE,
                message + " arrived " + count + " times");
      }
    }
    if (!run.deployment().group().master().equals(master)) {
      run.violations().add(Violation.Kind.STATE_NOT_REACHED, "the master was replaced");
    }
  }

  /** The messages wait in an open connection, so the master publishes them as it resumes. */
  private void stall(TrialRun run, RedisNode master, Jedis publisher, List<String> published) {
    publisher.ping();
    Thread publishing;
    master.freeze();
    try {
      publishing =
          run.start(
              "the publisher",
              () -> {
                try (Pipeline pipeline = publisher.pipelined()) {
                  published.forEach(message -> pipeline.publish(TokenWriter.TARGET, message));
                }
              });
      Waiting.hold(millis);
    } finally {
      master.thaw();
    }
    run.require("the messages are not published", () -> !publishing.isAlive());
  }

  private static void awaitWrites(TrialRun run, List<TokenWriter> writers) {
    for (TokenWriter writer : writers) {
      int before = writer.acknowledged();
      run.require("no write succeeds", () -> writer.acknowledged() > before || writer.hasEnded());
    }
  }

  /** Collects the messages until the last one arrives. */
  private static final class Subscriber extends JedisPubSub {
    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private volatile boolean ended;

    void listen(Client client) {
      try (Session session = client.session()) {
        session.subscribe(this, TokenWriter.TARGET);
      } finally {
        ended = true;
      }
    }

    @Override
    public void onMessage(String channel, String message) {
      if (LAST_MESSAGE.equals(message) && !received.contains(message)) {
        unsubscribe();
      }
      received.add(message);
    }
  }
}
