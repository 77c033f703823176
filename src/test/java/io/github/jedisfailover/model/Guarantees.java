package io.github.jedisfailover.model;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** States what the manual promises for a setup during a phase. */
record Guarantees(Setup setup, Phase phase) {
  /**
   * The time by which a call may exceed {@code callTimeout}. The time for which the JVM was
   * measured to be paused or starved of CPU during the call is allowed in addition.
   */
  static final Duration DEADLINE_SLACK = Duration.ofMillis(800);

  boolean isCalm() {
    return setup.conditions() == Setup.Conditions.CALM;
  }

  /** Whether plain Jedis must return the same replies. A replay cannot time interrupts alike. */
  boolean equalsJedis() {
    return isCalm() && !phase.interrupts();
  }

  /**
   * Whether acknowledged writes may be lost. Monitors with a short {@code downAfter} can fail over
   * in any phase on a loaded machine. No durability covers an operator who makes the master
   * replicate from a node that is behind.
   */
  boolean mayLoseWrites() {
    return phase.fault() == Fault.REVERSE_REPLICATION
        || setup.conditions() == Setup.Conditions.FAILOVERS
            && setup.durability() != Durability.REPLICATED;
  }

  /**
   * Whether the client may run the command twice. It never retries scripts, messages or
   * transactions.
   */
  boolean mayRepeat(Observation observation) {
    Command command = observation.command();
    Step.Form form = observation.step().form();
    return setup.retriesUnknown()
        && (form == Step.Form.SINGLE || form == Step.Form.PIPELINE)
        && !isCalm()
        && command.verb().writes()
        && !command.verb().isScript()
        && command.verb() != Verb.PUBLISH;
  }

  /**
   * Whether a read may miss earlier writes.
   *
   * @param masterWasUnresponsive whether the master did not respond around the time of the read, in
   *     which case replicas serve what they have
   */
  boolean mayReadStale(boolean masterWasUnresponsive) {
    if (setup.readFrom().equals(ReadFrom.MASTER)
        || setup.consistency() == Consistency.STRONG && setup.unsetDurability()) {
      return false;
    }
    return setup.consistency() == Consistency.EVENTUAL
        || setup.hasFaults()
        || masterWasUnresponsive;
  }

  /**
   * Whether a read that the cache has served must reflect the last write of its key. Faults are no
   * excuse, because the cache then leaves the read to a node.
   *
   * @param sinceWrite the least time between that write and the read
   */
  boolean cacheIsCurrent(Duration sinceWrite) {
    return setup.consistency() != Consistency.EVENTUAL
        || sinceWrite.compareTo(setup.cache().orElseThrow().maxStaleness()) > 0;
  }

  boolean readsAreMonotonic() {
    return setup.consistency() == Consistency.MONOTONIC
        || setup.consistency() == Consistency.STRONG && setup.cache().isEmpty()
        || setup.readFrom().equals(ReadFrom.MASTER);
  }

  /** Whether the step runs on one connection that the library cannot replace for the caller. */
  boolean holdsConnection(Step step) {
    return switch (setup.client()) {
      case FAILOVER_CLIENT -> false;
      case REDIS_CLIENT, JEDIS_POOL ->
          step.form() == Step.Form.WATCHED_TRANSACTION || step.form() == Step.Form.SUBSCRIPTION;
      case AS_POOL, VIEW_AS_POOL -> step.form() == Step.Form.WATCHED_TRANSACTION;
    };
  }

  /** Whether the step may fail. A switchover may fail only what is bound to one connection. */
  boolean mayFail(Step step) {
    return switch (setup.conditions()) {
      case CALM -> false;
      case PLANNED ->
          holdsConnection(step)
              || isBoundToOneMaster(step)
              || publishesByScript(step)
              || publishesInScriptTransaction(step);
      case TRANSIENT, FAILOVERS -> true;
    };
  }

  /** The client's own {@code multi()} is not retried. Jedis' transactions are, without WATCH. */
  private boolean isBoundToOneMaster(Step step) {
    return setup.client() == Setup.ClientType.FAILOVER_CLIENT && step.form().isBoundToOneMaster();
  }

  /** A demoted master runs such a script behind refused writes, and it must not run twice. */
  private static boolean publishesByScript(Step step) {
    return step.form() == Step.Form.PIPELINE
        && step.commands().stream().anyMatch(command -> command.verb() == Verb.EVAL_PUBLISH);
  }

  /** A demoted master delivers the message, and refuses a script's writes only within EXEC. */
  private static boolean publishesInScriptTransaction(Step step) {
    List<Verb> verbs = step.commands().stream().map(Command::verb).toList();
    List<Verb> writes =
        verbs.stream()
            .filter(v -> v.effect() != Verb.Effect.READ && v.effect() != Verb.Effect.PUBLISH)
            .toList();
    return (step.form() == Step.Form.TRANSACTION || step.form() == Step.Form.TRANSACTION_FUNCTION)
        && verbs.stream().anyMatch(verb -> verb.effect() == Verb.Effect.PUBLISH)
        && !writes.isEmpty()
        && writes.stream().allMatch(verb -> verb.name().startsWith("EVAL"));
  }

  /** Whether the manual names this exception, which is not an error reply, for such a step. */
  boolean documents(Step step, RuntimeException failure) {
    if (failure instanceof AbortedTransaction) {
      return false; // No client writes the watched key, and a lost WATCH throws.
    }
    if (failure instanceof OutcomeUnknownException || Outcome.saysNotApplied(failure)) {
      boolean isPlain = failure.getClass() == JedisException.class;
      return !isPlain || phase.interrupts() || failure.getCause() instanceof NoSuchElementException;
    }
    return failure instanceof JedisConnectionException && holdsConnection(step)
        || reportsBrokenSubscription(step, failure) && mayBreakConnectionToRunningMaster();
  }

  /** A subscription of {@code asPool()} throws this after a break without a failover or restart. */
  private boolean reportsBrokenSubscription(Step step, RuntimeException failure) {
    return setup.client().isAsPool()
        && step.form() == Step.Form.SUBSCRIPTION
        && failure.getClass() == JedisConnectionException.class
        && String.valueOf(failure.getMessage()).startsWith("The connection of the subscription to");
  }

  /** An interrupt closes the socket that a virtual thread reads. */
  private boolean mayBreakConnectionToRunningMaster() {
    return phase.dropsConnections()
        || phase.interrupts()
        || switch (phase.fault()) {
          // The client gives up a connection whose PING is overdue.
          case FREEZE_MASTER, PARTITION_MASTER, PAUSE_JVM ->
              phase.millis() > setup.socketTimeout().toMillis();
          // The client or a monitor closes the connections, and the node is the master again.
          case DEMOTE_AND_PROMOTE, REVERSE_REPLICATION -> true;
          // These affect only replicas, where no step subscribes.
          case NONE, REPLICATION_LAG, FREEZE_REPLICAS, KILL_REPLICA, PROMOTE_REPLICA -> false;
          case SWITCHOVER,
              PAUSE_JVM_DURING_SWITCHOVER,
              KILL_MASTER,
              FREEZE_UNTIL_FAILOVER,
              PARTITION_UNTIL_FAILOVER ->
              false;
        };
  }

  /**
   * Returns how long one call of the step may take. A subscription has no deadline. The time that a
   * blocking command spends at a server does not count, so it has none while the master is frozen
   * or partitioned.
   */
  Optional<Duration> deadline(Step step) {
    boolean silencesMaster =
        phase.fault() == Fault.FREEZE_MASTER
            || phase.fault() == Fault.FREEZE_UNTIL_FAILOVER
            || phase.fault().isPartition();
    if (step.form() == Step.Form.SUBSCRIPTION || step.blocks() && silencesMaster) {
      return Optional.empty();
    }
    Duration limit = setup.callTimeout().plus(DEADLINE_SLACK);
    return Optional.of(step.blocks() ? limit.plusMillis(Verb.BLOCK_MILLIS) : limit);
  }
}
