package io.github.jedisfailover.samples.demo;

/**
 * What the command line asks for.
 *
 * @param downAfterMillis silence after which a monitor calls a node down
 * @param fault what happens to the master
 * @param runs how often, each time with fresh servers
 * @param quick leave out the loss of a replica and shorten the rest
 * @param async whether a write is acknowledged before a replica has it
 * @param election whether the Redis nodes elect the client's monitor, instead of three voters
 */
record Options(
    long downAfterMillis, Fault fault, int runs, boolean quick, boolean async, boolean election) {
  static final long LIBRARY_DOWN_AFTER_MILLIS = 30_000;
  static final long LIBRARY_HUNG_AFTER_SECONDS = 10;
  private static final long SHORT_DOWN_AFTER_MILLIS = 1_000;

  static final String USAGE =
      """
      options: --down-after-ms N    mark a node as down after N ms without a reply
                                    (default 30000, or 1000 with --fault stop or --voters)
               --fault kill|stop    SIGKILL, or SIGSTOP for 10 s and then SIGCONT (default kill)
               --runs N             run N times with fresh servers, and print the median (default 1)
               --quick              skip the replica failure
               --async              acknowledge a write before a replica has it
               --election           use node election (default)
               --voters             use three voting monitors instead of node election
      """;

  enum Fault {
    KILL("SIGKILL"),
    STOP("SIGSTOP");

    final String signal;

    Fault(String signal) {
      this.signal = signal;
    }
  }

  static Options parse(String[] args) {
    long downAfter = 0;
    Fault fault = Fault.KILL;
    int runs = 1;
    boolean quick = false;
    boolean async = false;
    boolean election = false;
    boolean voters = false;
    for (int i = 0; i < args.length; i++) {
      switch (args[i]) {
        case "--down-after-ms" -> downAfter = number(args, ++i, 100, 60_000);
        case "--runs" -> runs = (int) number(args, ++i, 1, 1_000);
        case "--fault" -> fault = fault(args, ++i);
        case "--quick" -> quick = true;
        case "--async" -> async = true;
        case "--election" -> election = true;
        case "--voters" -> voters = true;
        default -> throw new IllegalArgumentException("unknown option " + args[i]);
      }
    }
    if (election && voters) {
      throw new IllegalArgumentException(
          "--election and --voters cannot be combined. Choose one failover mode.");
    }
    if (downAfter == 0) {
      downAfter =
          voters || fault == Fault.STOP ? SHORT_DOWN_AFTER_MILLIS : LIBRARY_DOWN_AFTER_MILLIS;
    }
    return new Options(downAfter, fault, runs, quick, async, !voters);
  }

  boolean setsDownAfter() {
    return downAfterMillis != LIBRARY_DOWN_AFTER_MILLIS;
  }

  /** How long detection may take. The leader detects a crash without waiting for down-after. */
  long detectionMillis() {
    return election && fault == Fault.KILL
        ? Math.min(downAfterMillis, SHORT_DOWN_AFTER_MILLIS)
        : downAfterMillis;
  }

  private static Fault fault(String[] args, int i) {
    String text = i < args.length ? args[i] : "";
    return switch (text) {
      case "kill" -> Fault.KILL;
      case "stop" -> Fault.STOP;
      default -> throw new IllegalArgumentException("--fault must be kill or stop, was " + text);
    };
  }

  private static long number(String[] args, int i, long min, long max) {
    String text = i < args.length ? args[i] : "";
    try {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      throw outOfRange(args[i - 1], min, max, text);
    }
    throw outOfRange(args[i - 1], min, max, text);
  }

  private static RuntimeException outOfRange(String option, long min, long max, String text) {
    return new IllegalArgumentException(
        option + " must be " + min + ".." + max + ", was '" + text + "'");
  }
}
