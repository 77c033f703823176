package io.github.jedisfailover.testsupport;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.Properties;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.opentest4j.TestAbortedException;

/**
 * Runs the seeds of a test that is tagged {@code random}, and adds to a failure the command that
 * replays it. The first of these that is given selects the seeds:
 *
 * <ol>
 *   <li>The options of the test's kind, such as {@code -Dsimulation.first=7 -Dsimulation.seeds=1}.
 *   <li>{@code -Dseeds.start=N -Dseeds.seconds=S}, which runs the seeds from N on for S seconds.
 *   <li>{@code -Dseeds.tier=default|gate|full}, which runs fixed seeds. The gate runs after the
 *       default tier, so it continues where that tier ends.
 * </ol>
 */
public final class Seeds {
  private static final long DEFAULT_SIMULATION_SEEDS = 5;
  private static final long LAST_START = 999_999_999;
  private static final long LARGEST_OPTION = 999_999_999_999_999_999L;
  private static final int MOST_FAILURES = 20;

  /** These options change what a seed does, so a replay needs them too. */
  private static final List<String> SETUP_OPTIONS =
      List.of(
          "simulation.scene",
          "fuzz.clients",
          "chaos.durability",
          "chaos.seed",
          "chaos.server",
          "model.ioThreads");

  /** The values of {@code seeds.tier}. */
  public enum Tier {
    DEFAULT,
    GATE,
    FULL
  }

  /** Assertions about one seed, or about the totals of a number of seeds. */
  @FunctionalInterface
  public interface Check {
    void run(long value) throws Exception;
  }

  /** The values of {@code seeds.start} and {@code seeds.seconds}. */
  public record LongRun(long start, Duration time) {
    /** Counts up from the start until the time has passed, and gives at least so many seeds. */
    public LongStream seeds(long least) {
      long began = System.nanoTime();
      return LongStream.iterate(
          start,
          seed -> seed - start < least || time.compareTo(since(began)) > 0,
          seed -> seed + 1);
    }

    private static Duration since(long nanos) {
      return Duration.ofNanos(System.nanoTime() - nanos);
    }
  }

  private enum Kind {
    SIMULATION("simulation.first", "simulation.seeds", 1),
    FUZZ("fuzz.first", "fuzz.inputs", 0),
    CHAOS("chaos.first", "rounds", 1);

    final String firstOption;
    final String countOption;
    final long first;

    Kind(String firstOption, String countOption, long first) {
      this.firstOption = firstOption;
      this.countOption = countOption;
      this.first = first;
    }

    String options(long from, long count) {
      return "-D" + firstOption + "=" + from + " -D" + countOption + "=" + count;
    }
  }

  /** How many seeds each tier runs, and how many the gate leaves to the default tier. */
  private record Counts(long inDefault, long beforeGate, long inGate, long inFull) {
    long in(Tier tier) {
      return switch (tier) {
        case DEFAULT -> inDefault;
        case GATE -> inGate;
        case FULL -> inFull;
      };
    }
  }

  private final Kind kind;
  private final Counts counts;
  private final Properties options;

  private Seeds(Kind kind, Counts counts, Properties options) {
    this.kind = kind;
    this.counts = counts;
    this.options = options;
  }

  /** Seeds differ greatly in cost, so each simulation states its own numbers. */
  public static Seeds simulation(long inGate, long inFull) {
    long few = Math.min(DEFAULT_SIMULATION_SEEDS, inFull);
    return new Seeds(Kind.SIMULATION, new Counts(few, few, inGate, inFull), System.getProperties());
  }

  /** The default tier runs a tenth of this number of inputs. */
  public static Seeds fuzz(long inputs) {
    long few = Math.max(1, inputs / 10);
    return new Seeds(Kind.FUZZ, new Counts(few, few, inputs, inputs), System.getProperties());
  }

  /** For a test that is tagged {@code slow}, which runs the same inputs in every tier. */
  public static Seeds slowFuzz(long inputs) {
    return new Seeds(Kind.FUZZ, new Counts(inputs, 0, inputs, inputs), System.getProperties());
  }

  /** The seeds are the numbers of the rounds, and are the same in every tier. */
  public static Seeds chaos(long rounds) {
    return new Seeds(Kind.CHAOS, new Counts(rounds, 0, rounds, rounds), System.getProperties());
  }

  Seeds withOptions(Properties others) {
    return new Seeds(kind, counts, others);
  }

  /** Runs the seeds in order, and stops at the first failure. */
  public Range run(Check check) {
    return run(check, 1, 1);
  }

  /** Runs the seeds on all cores, and continues after a failure to list other failing seeds. */
  public Range runInParallel(Check check) {
    return run(check, Runtime.getRuntime().availableProcessors(), MOST_FAILURES);
  }

  private Range run(Check check, int threads, int mostFailures) {
    Tier tier = tier(options);
    Optional<LongRun> longRun = longRun(options);
    long fixedFirst = kind.first + (tier == Tier.GATE ? counts.beforeGate() : 0);
    long first =
        number(options, kind.firstOption, 0, LARGEST_OPTION)
            .orElse(longRun.map(LongRun::start).orElse(fixedFirst));
    OptionalLong given = number(options, kind.countOption, 1, LARGEST_OPTION);
    boolean timed = given.isEmpty() && longRun.isPresent();
    PrimitiveIterator.OfLong seeds =
        timed
            ? new LongRun(first, longRun.get().time()).seeds(1).iterator()
            : LongStream.range(first, first + given.orElse(counts.in(tier))).iterator();

    AtomicLong count = new AtomicLong();
    SortedMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
    Runnable worker =
        () -> {
          for (long seed = next(seeds); seed >= 0; seed = next(seeds)) {
            count.incrementAndGet();
            try {
              check.run(seed);
            } catch (Exception | Error e) {
              System.out.println("seed " + seed + " fails");
              failures.put(seed, e);
            }
            if (failures.size() >= mostFailures) {
              return;
            }
          }
        };
    IntStream.range(0, threads).parallel().forEach(thread -> worker.run());

    if (!failures.isEmpty()) {
      long seed = failures.firstKey();
      String all = failures.size() > 1 ? " (failing seeds: " + failures.keySet() + ")" : "";
      throw failure(
          "Seed " + seed + " fails" + all, kind.options(seed, 1), options, failures.get(seed));
    }
    return new Range(first, count.get(), timed);
  }

  /** Returns -1 after the last seed. */
  private static long next(PrimitiveIterator.OfLong seeds) {
    synchronized (seeds) {
      return seeds.hasNext() ? seeds.nextLong() : -1;
    }
  }

  /** The consecutive seeds that have passed. */
  public final class Range {
    private final long first;
    private final long count;
    private final boolean timed;

    private Range(long first, long count, boolean timed) {
      this.first = first;
      this.count = count;
      this.timed = timed;
    }

    /** Checks what must hold after any number of seeds. The check receives that number. */
    public void check(Check totals) {
      try {
        totals.run(count);
      } catch (Exception | Error e) {
        throw failure("The totals of " + this + " fail", kind.options(first, count), options, e);
      }
    }

    /**
     * Checks statistical caps and thresholds if enough seeds have run. A few new seeds can miss a
     * threshold that as many fixed ones meet, so a long run also needs as many seeds as the gate.
     */
    public void checkFrom(long enough, Check totals) {
      if (count >= (timed ? Math.max(enough, counts.inGate()) : enough)) {
        check(totals);
      } else {
        System.out.println(
            "Too few seeds to check the totals: " + this + " in " + commandOfCallingTest());
      }
    }

    @Override
    public String toString() {
      return count + " seeds from " + first;
    }
  }

  /** Runs one seed of a test that selects its seeds itself, and replays it with these options. */
  public static void runOne(long seed, String replayOptions, Check check) {
    try {
      check.run(seed);
    } catch (TestAbortedException e) {
      throw e;
    } catch (Exception | Error e) {
      throw failure("Seed " + seed + " fails", replayOptions, System.getProperties(), e);
    }
  }

  public static Tier tier() {
    return tier(System.getProperties());
  }

  public static Optional<LongRun> longRun() {
    return longRun(System.getProperties());
  }

  /** Reads a numeric option, and rejects a value that is malformed or too small. */
  public static OptionalLong option(String name, long least) {
    return number(System.getProperties(), name, least, LARGEST_OPTION);
  }

  private static Tier tier(Properties options) {
    String given = options.getProperty("seeds.tier", "default");
    if (!given.matches("default|gate|full")) {
      throw new IllegalArgumentException(
          "seeds.tier must be default, gate or full, was '" + given + "'");
    }
    return Tier.valueOf(given.toUpperCase(Locale.ROOT));
  }

  private static Optional<LongRun> longRun(Properties options) {
    OptionalLong start = number(options, "seeds.start", 0, LAST_START);
    OptionalLong seconds = number(options, "seeds.seconds", 0, Integer.MAX_VALUE);
    if (start.isPresent() != seconds.isPresent()) {
      throw new IllegalArgumentException("seeds.start and seeds.seconds must be set together");
    }
    return start.isEmpty()
        ? Optional.empty()
        : Optional.of(new LongRun(start.getAsLong(), Duration.ofSeconds(seconds.getAsLong())));
  }

  private static OptionalLong number(Properties options, String name, long least, long most) {
    String given = options.getProperty(name);
    if (given == null) {
      return OptionalLong.empty();
    }
    long value = given.matches("\\d{1,18}") ? Long.parseLong(given) : -1;
    if (value < least || value > most) {
      String range =
          most == LARGEST_OPTION ? "of at least " + least : "from " + least + " to " + most;
      throw new IllegalArgumentException(
          name + " must be a whole number " + range + ", was '" + given + "'");
    }
    return OptionalLong.of(value);
  }

  private static AssertionError failure(
      String what, String replayOptions, Properties options, Throwable cause) {
    StringBuilder command = new StringBuilder(commandOfCallingTest() + " " + replayOptions);
    for (String name : SETUP_OPTIONS) {
      if (options.containsKey(name)) {
        String value = options.getProperty(name).replace("'", "'\\''");
        command.append(" -D").append(name).append("='").append(value).append('\'');
      }
    }
    Object reason = cause instanceof AssertionError ? cause.getMessage() : cause;
    return new AssertionError(what + ". Replay with: " + command + "\n" + reason, cause);
  }

  /** The test method is the outermost frame of a test class. A dynamic test has only a lambda. */
  private static String commandOfCallingTest() {
    StackWalker.StackFrame test =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .filter(f -> f.getClassName().matches("io\\.github\\..*(Test|IT)"))
                        .reduce((inner, outer) -> outer))
            .orElseThrow();
    String type = test.getClassName().substring(test.getClassName().lastIndexOf('.') + 1);
    String method = test.getMethodName();
    return (type.endsWith("IT") ? "mvn verify -Dit.test=" : "mvn test -Dtest=")
        + (method.startsWith("lambda$") ? type : "'" + type + "#" + method + "'");
  }
}
