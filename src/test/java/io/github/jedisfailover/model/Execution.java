package io.github.jedisfailover.model;

import io.github.jedisfailover.RedisFailoverClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Response;
import redis.clients.jedis.commands.JedisCommands;

/** Runs one step and records the outcome of each command, the exceptions and the slowest call. */
final class Execution {
  private final Client client;
  private final Session session;
  private final Step step;
  private final Outcome[] outcomes;
  private final List<Response<?>> responses = new ArrayList<>();
  private final List<RuntimeException> failures = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private long slowestCallNanos;

  /** Whether all commands were queued, so that an exception now speaks for all of them. */
  private boolean queuedAll;

  /** Whether an interrupt ended a subscription. Jedis then leaves its connection subscribed. */
  private boolean isStillSubscribed;

  private Execution(Client client, Session session, Step step) {
    this.client = client;
    this.session = session;
    this.step = step;
    outcomes = new Outcome[step.commands().size()];
    Arrays.fill(outcomes, Outcome.NOT_SENT);
  }

  static Execution run(Client client, Session session, Step step) {
    Execution execution = new Execution(client, session, step);
    try {
      execution.run();
    } catch (RuntimeException e) {
      execution.failures.add(e);
    }
    try {
      // As with try-with-resources, a Jedis goes back after a failure that may leave it in any
      // state.
      boolean isUsable = execution.failures.isEmpty() || step.form() == Step.Form.SINGLE;
      session.endStep(step.keepsConnection() && isUsable && !execution.isStillSubscribed);
    } catch (RuntimeException e) {
      execution.failures.add(e);
    }
    return execution;
  }

  Outcome outcome(int index) {
    return outcomes[index];
  }

  /** Returns all exceptions, except for the errors that commands were written to produce. */
  List<RuntimeException> failures() {
    return failures;
  }

  /** Returns the messages that a subscription received, each as its channel and its text. */
  List<String> messages() {
    return messages;
  }

  Duration slowestCall() {
    return Duration.ofNanos(slowestCallNanos);
  }

  private void run() {
    JedisCommands commands = timed(session::commands);
    switch (step.form()) {
      case SINGLE -> settle(0, () -> timed(() -> command(0).verb().call(commands, command(0))));
      case PIPELINE -> batch(this::pipeline);
      case SUBSCRIPTION -> subscription();
      default -> {
        if (step.form() == Step.Form.TRANSACTION_FUNCTION
            && commands instanceof RedisFailoverClient redis) {
          batch(() -> timed(() -> redis.transact(this::queueForFunction)));
        } else {
          batch(this::transaction);
        }
      }
    }
  }

  private void pipeline() {
    try (AbstractPipeline pipeline = timed(session::pipeline)) {
      queue(pipeline);
      timed(
          () -> {
            pipeline.sync();
            return pipeline;
          });
    }
  }

  private void transaction() {
    Optional<String> watched =
        Optional.of("watched:" + command(0).token())
            .filter(key -> step.form() == Step.Form.WATCHED_TRANSACTION);
    try (AbstractTransaction transaction = timed(() -> session.transaction(watched))) {
      queue(transaction);
      if (step.form() == Step.Form.DISCARDED_TRANSACTION) {
        timed(transaction::discard);
      } else if (timed(transaction::exec) == null) {
        throw new AbortedTransaction();
      }
    }
  }

  private Response<?> queueForFunction(AbstractTransaction transaction) {
    responses.clear();
    step.commands().forEach(c -> responses.add(c.verb().queue(transaction, c)));
    queuedAll = true;
    // The value of the returned response is read, so it must not be one that fails on purpose.
    return transaction.exists("absent");
  }

  private void queue(PipeliningBase batch) {
    for (Command command : step.commands()) {
      responses.add(timed(() -> command.verb().queue(batch, command)));
    }
    queuedAll = true;
    Waiting.hold(step.thinkMillis());
  }

  private void batch(Runnable sender) {
    RuntimeException failure = null;
    try {
      sender.run();
    } catch (RuntimeException e) {
      failure = e;
      failures.add(e);
    }
    if (step.form() == Step.Form.DISCARDED_TRANSACTION) {
      Arrays.fill(outcomes, Outcome.DISCARDED);
      return;
    }
    for (int i = 0; i < responses.size(); i++) {
      if (failure == null || isSettled(responses.get(i))) {
        settle(i, responses.get(i)::get);
      } else {
        outcomes[i] = queuedAll ? Outcome.of(command(i), failure) : Outcome.unknown(failure);
      }
    }
    if (failure != null && responses.size() < outcomes.length) {
      // A pipeline may send early, so the command whose queuing failed may have been sent too.
      outcomes[responses.size()] = Outcome.unknown(failure);
    }
  }

  /** Jedis throws an {@code IllegalStateException} for a response that never got a reply. */
  private static boolean isSettled(Response<?> response) {
    try {
      response.get();
      return true;
    } catch (RuntimeException e) {
      return !(e instanceof IllegalStateException);
    }
  }

  /**
   * Publishes to each channel once it is subscribed, and then unsubscribes. The server sends the
   * messages ahead of the reply to {@code UNSUBSCRIBE}, so no timeout is needed.
   */
  private void subscription() {
    JedisPubSub listener =
        new JedisPubSub() {
          private boolean published;

          @Override
          public void onSubscribe(String channel, int count) {
            if (count == outcomes.length) {
              if (!published) {
                published = true;
                publishToOwnChannels();
              }
              unsubscribe();
            }
          }

          @Override
          public void onMessage(String channel, String message) {
            messages.add(channel + " " + message);
          }
        };
    session.subscribe(listener, step.commands().stream().map(Command::key).toArray(String[]::new));
    isStillSubscribed = listener.isSubscribed();
  }

  private void publishToOwnChannels() {
    try (Session other = client.session()) {
      for (int i = 0; i < outcomes.length; i++) {
        Command message = command(i);
        settle(i, () -> Session.publish(other.commands(), message.key(), message.token()));
        other.endStep(true);
      }
    }
  }

  private void settle(int index, Supplier<Object> reply) {
    try {
      outcomes[index] = Outcome.reply(reply.get());
    } catch (RuntimeException e) {
      outcomes[index] = Outcome.of(command(index), e);
      if (outcomes[index].kind() != Outcome.Kind.OWN_ERROR) {
        failures.add(e);
      }
    }
  }

  private Command command(int index) {
    return step.commands().get(index);
  }

  private <T> T timed(Supplier<T> call) {
    long start = System.nanoTime();
    try {
      return call.get();
    } finally {
      slowestCallNanos = Math.max(slowestCallNanos, System.nanoTime() - start);
    }
  }
}
