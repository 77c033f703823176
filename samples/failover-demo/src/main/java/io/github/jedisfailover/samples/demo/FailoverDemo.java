package io.github.jedisfailover.samples.demo;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.Leaks;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Kills a master under load and shows what monitors, client and application make of it. Ends with 0
 * if no data were lost, doubled or wrong, with 1 if some were or could not be compared, with 2 if
 * the options are wrong.
 */
public final class FailoverDemo {
  private final Screen screen = new Screen();
  private final Options options;

  private FailoverDemo(Options options) {
    this.options = options;
  }

  /**
   * Runs the demo.
   *
   * @param args see {@link Options#USAGE}
   */
  public static void main(String[] args) {
    Options options;
    try {
      options = Options.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n" + Options.USAGE);
      System.exit(2);
      return;
    }
    System.setProperty("slf4j.internal.verbosity", "ERROR"); // it would say so in three lines
    if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
      System.err.println("No SLF4J binding on the class path: the library's log is not shown.");
    }
    System.exit(new FailoverDemo(options).run() ? 0 : 1);
  }

  private boolean run() {
    List<Outcome> outcomes = new ArrayList<>();
    for (int run = 1; run <= options.runs(); run++) {
      if (options.runs() > 1) {
        screen.title("Run " + run + " of " + options.runs());
      }
      try {
        Outcome outcome = play();
        outcome.print(screen);
        outcomes.add(outcome);
      } catch (IllegalStateException | JedisException e) {
        // Nothing to start, or a machine that is far too busy: the message says what.
        screen.say(
            Screen.Style.BAD,
            "The demo was aborted before it compared the data: " + e.getMessage());
        return false;
      }
    }
    if (outcomes.size() > 1) {
      printAll(outcomes);
    }
    boolean holds = outcomes.stream().allMatch(Outcome::holds);
    screen.raw("");
    screen.say(
        holds ? Screen.Style.GOOD : Screen.Style.BAD,
        holds
            ? "The data is correct: no duplicates, and no write lost after the failover."
            : "The data is wrong. See the checks marked FAIL.");
    if (outcomes.stream().anyMatch(o -> o.notes() > 0)) {
      screen.say(
          "Checks marked NOTE can be caused by a busy machine. Run the demo again to confirm.");
    }
    return holds;
  }

  private Outcome play() {
    int socketsBefore = Leaks.openSockets();
    screen.title(
        options.election()
            ? "Starting a master, two replicas and the application's client with node election"
            : "Starting a master, two replicas, three monitors and the application's client");
    Timeline timeline = new Timeline(screen, options.election());
    Outcome outcome;
    List<RedisNode> nodes;
    try (Scene scene = Scene.open(screen, timeline, options)) {
      nodes = scene.nodes();
      if (options.election()) {
        scene.awaitLeader();
      }
      scene.printTopology();
      outcome = new Episode(screen, timeline, options, scene).play();
      screen.title("The group at the end");
      scene.printTopology();
      timeline.end();
    }
    checkNothingLeft(outcome, nodes, socketsBefore);
    return outcome;
  }

  private static void checkNothingLeft(Outcome outcome, List<RedisNode> nodes, int socketsBefore) {
    try {
      await()
          .atMost(Duration.ofSeconds(5))
          .until(() -> Leaks.haThreads().isEmpty() && Leaks.openSockets() <= socketsBefore);
    } catch (ConditionTimeoutException e) {
      // The checks below say what is left.
      outcome.figure("waited for threads and sockets to end", "timed out after 5 s");
    }
    int sockets = Math.max(0, Leaks.openSockets() - socketsBefore);
    outcome.expect("no thread is left", Leaks.haThreads().isEmpty(), Leaks.haThreads());
    outcome.expect("no socket is left", sockets == 0, sockets);
    List<RedisNode> alive = nodes.stream().filter(RedisNode::isAlive).toList();
    outcome.expect("no server is left", alive.isEmpty(), alive);
  }

  private void printAll(List<Outcome> outcomes) {
    screen.title("All runs, down-after " + options.downAfterMillis() + " ms");
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "run",
            "first write",
            "longest call",
            "failed reads",
            "unknown",
            "other errors",
            "lost",
            "ok"));
    for (int i = 0; i < outcomes.size(); i++) {
      Outcome o = outcomes.get(i);
      rows.add(
          List.of(
              "" + (i + 1),
              o.firstWriteMillis() + " ms",
              o.longestCallMillis() + " ms",
              o.figure("failed reads"),
              o.figure("in-flight writes with unknown outcome"),
              o.figure("other failed writes"),
              o.figure("lost writes, acknowledged before the failover")
                  + " + "
                  + o.figure("lost writes, acknowledged after the failover"),
              o.holds() ? "yes" : "NO"));
    }
    screen.table(rows);
    long[] sorted = outcomes.stream().mapToLong(Outcome::firstWriteMillis).sorted().toArray();
    screen.raw("");
    screen.say(
        Screen.Style.BOLD,
        String.format(
            "%s to first write on the new master: median %d ms, range %d-%d ms",
            options.fault().signal, median(sorted), sorted[0], sorted[sorted.length - 1]));
  }

  private static long median(long[] sorted) {
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
