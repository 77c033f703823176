package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.election.ChaosWrite.Command;
import io.github.jedisfailover.acceptance.election.ChaosWrite.Outcome;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.event.LostWrites;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testsupport.AbsentRetries;
import io.github.jedisfailover.testsupport.ServingJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The program of each JVM in {@link ElectionChaosIT}. It makes paced writes, prints the outcome of
 * each one and every proven loss, and answers any request with its {@link Status}.
 */
final class ChaosApplication {
  static final Durability DURABILITY =
      Durability.valueOf(
          System.getProperty("chaos.durability", "replicated").toUpperCase(Locale.ROOT));

  /** Whether the clients use the default durability, which they then leave unset. */
  static final boolean DURABLE = DURABILITY == Durability.REPLICATED;

  /** It is empty for the default. */
  static final String CONSISTENCY = System.getProperty("chaos.consistency", "");

  /** The line that is printed for each retry of a write that the new master lacked. */
  static final String ABSENT = "absent";

  private static final String SCRIPT = "return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))";
  private static final Map<String, String> SHORT_DETECTION_TIMES =
      Map.of("downAfter", "10s", "hungAfter", "6s");
  private static final int WRITERS = 2;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final int TURNS_PER_LIST = 200;
  private static final long TIME_TO_LIVE_MILLIS = 500;

  private final RedisFailoverClient client;
  private volatile String digest = "";

  /** What a client reports of itself. The master is empty and the epoch is -1 while it starts. */
  record Status(boolean leads, long epoch, String master, HealthStatus health, String reasons) {
    static final Status STARTING = new Status(false, -1, "", HealthStatus.DOWN, "starting");

    static Status parse(String line) {
      String[] words = line.split(" ", 5);
      return new Status(
          Boolean.parseBoolean(words[0]),
          Long.parseLong(words[1]),
          words[2],
          HealthStatus.valueOf(words[3]),
          words[4]);
    }

    String toLine() {
      return leads + " " + epoch + " " + master + " " + health.name() + " " + reasons;
    }
  }

  private static final class LossPrinter implements FailoverListener {
    @Override
    public void onWritesLost(LostWrites report) {
      if (report.proven()) {
        System.out.println(ChaosLoss.of(report).toLine());
      }
    }
  }

  private ChaosApplication(String name, String... nodes) {
    client =
        RedisFailoverClient.builder()
            .clientName(name)
            .nodes(nodes)
            .settings(SHORT_DETECTION_TIMES)
            .settings(
                DURABLE
                    ? Map.of()
                    : Map.of("durability", DURABILITY.name().toLowerCase(Locale.ROOT)))
            .settings(CONSISTENCY.isEmpty() ? Map.of() : Map.of("consistency", CONSISTENCY))
            .metrics(new AbsentRetries(() -> System.out.println(ABSENT)))
            .startTimeout(Duration.ofMinutes(5))
            .listener(new LossPrinter())
            .jmx(false)
            .build();
  }

  /**
   * Runs until its input ends.
   *
   * @param arguments a name that no other JVM has, and the nodes separated by commas
   */
  public static void main(String... arguments) throws IOException {
    AtomicReference<ChaosApplication> started = new AtomicReference<>();
    start(
        "start",
        () -> {
          started.set(new ChaosApplication(arguments[0], arguments[1].split(",")));
          for (int i = 0; i < WRITERS; i++) {
            String writer = arguments[0] + ":" + i;
            start(writer, () -> started.get().write(writer));
          }
          if (DURABLE) {
            RedisFailoverClient client = started.get().client;
            start("increments", () -> repeat(turn -> ChaosCounter.increment(client)));
            start("reads", () -> repeat(turn -> ChaosCounter.read(client, turn)));
          }
        });
    ServingJvm.serve(
        request -> (started.get() == null ? Status.STARTING : started.get().status()).toLine());
  }

  /** An exception ends the JVM, which the test notices at its next request. */
  private static void start(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler(
        (failed, e) -> {
          failed.getThreadGroup().uncaughtException(failed, e);
          Runtime.getRuntime().halt(1);
        });
    thread.start();
  }

  private static void repeat(LongConsumer step) {
    for (long turn = 0; !Thread.currentThread().isInterrupted(); turn++) {
      LockSupport.parkNanos(PAUSE_NANOS);
      step.accept(turn);
    }
  }

  private Status status() {
    HealthReport health = client.health();
    return new Status(
        ElectionStage.leads(client),
        health.epoch(),
        client.topology().current().master().map(m -> m.address().toString()).orElse(""),
        health.status(),
        health.reasons().toString().replace('\n', ' '));
  }

  private void write(String writer) {
    for (long turn = 0; !Thread.currentThread().isInterrupted(); turn++) {
      String list = writer + ":list:" + turn / TURNS_PER_LIST;
      String element = Long.toString(turn);
      String key = writer + ":key:" + turn;
      boolean plain = turn % 3 == 0;
      boolean byDigest = turn % 3 == 2;
      boolean created =
          call(
              Command.INCR,
              key,
              turn,
              () -> plain ? client.incr(key) : script(byDigest, key, "INCR"));
      // Without a write in between, the loss of both a key and its removal would leave no trace.
      call(
          Command.RPUSH,
          list,
          turn,
          () -> plain ? client.rpush(list, element) : script(byDigest, list, "RPUSH", element));
      if (!created) {
        continue;
      }
      if (turn % 2 == 0) {
        call(Command.DEL, key, turn, () -> client.del(key));
      } else {
        call(Command.PEXPIRE, key, turn, () -> client.pexpire(key, TIME_TO_LIVE_MILLIS));
      }
    }
  }

  /** Loads the script only once, so the client must load it again on a node that lacks it. */
  private long script(boolean byDigest, String key, String... command) {
    if (!byDigest) {
      return (Long) client.eval(SCRIPT, List.of(key), List.of(command));
    }
    if (digest.isEmpty()) {
      digest = client.scriptLoad(SCRIPT);
    }
    return (Long) client.evalsha(digest, List.of(key), List.of(command));
  }

  /** Returns whether the write was acknowledged. */
  private static boolean call(Command command, String key, long turn, LongSupplier call) {
    LockSupport.parkNanos(PAUSE_NANOS);
    long begin = System.nanoTime();
    ChaosWrite write;
    try {
      String reply = Long.toString(call.getAsLong());
      write =
          new ChaosWrite(command, key, turn, begin, System.nanoTime(), Outcome.ACKNOWLEDGED, reply);
    } catch (RuntimeException e) {
      write =
          new ChaosWrite(command, key, turn, begin, System.nanoTime(), outcome(e), e.toString());
    }
    System.out.println(write);
    return write.isAcknowledged();
  }

  private static Outcome outcome(RuntimeException e) {
    if (e instanceof OutcomeUnknownException) {
      return Outcome.UNKNOWN;
    }
    boolean refused = e instanceof NotAppliedException || e instanceof MasterUnavailableException;
    return refused ? Outcome.NOT_APPLIED : Outcome.UNEXPECTED;
  }
}
