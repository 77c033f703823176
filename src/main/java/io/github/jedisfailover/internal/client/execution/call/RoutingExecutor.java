package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.client.cache.CachedReply;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.consistency.CachedReads;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.consistency.SessionState;
import io.github.jedisfailover.internal.client.execution.durability.DurabilityGuard;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.execution.failure.TooStaleException;
import io.github.jedisfailover.internal.client.execution.marking.WriteProtection;
import io.github.jedisfailover.internal.client.execution.route.Carrier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.PoolUntilShared;
import io.github.jedisfailover.internal.client.execution.stats.CallTrace;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.routing.CommandClassifier;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.KeyAffinity;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import io.github.jedisfailover.internal.client.routing.ReadTable;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisNoScriptException;
import redis.clients.jedis.executors.CommandExecutor;

/**
 * Runs every command of the client. The first attempt is a look-up, a borrow and a call; whatever
 * fails goes on in {@link RepeatedCall}, and so does a read with a guard. Thread-safe.
 */
public final class RoutingExecutor implements CommandExecutor {
  private final CommandClassifier classifier;
  private final AtomicInteger turns;
  private final CallContext context;
  private final CallRetry retry;
  private final ReadGuard guard;
  private final DurabilityGuard writes;
  private final SessionState session;
  private final CachedReads cache; // null if these reads are not cached
  private final Runnable onClose;
  private final boolean impatient; // each attempt needs more than a look-up and a call

  /**
   * @param onClose closes the client; {@code UnifiedJedis.close()} closes nothing but its executor
   */
  public RoutingExecutor(CallContext context, Runnable onClose) {
    this(
        new CommandClassifier(),
        new AtomicInteger(),
        context,
        new CallRetry(context),
        null,
        null,
        null,
        onClose);
  }

  private RoutingExecutor(
      CommandClassifier classifier,
      AtomicInteger turns,
      CallContext context,
      CallRetry retry,
      ReadGuard guard,
      SessionState session,
      CachedReads cache,
      Runnable onClose) {
    this.classifier = classifier;
    this.turns = turns;
    this.context = context;
    this.retry = retry;
    this.guard = guard;
    this.writes = context.writes();
    this.session = session;
    this.cache = cache;
    this.onClose = onClose;
    this.impatient = context.isLimited() || context.failsFast();
  }

  /**
   * Shares everything but where reads go and what is repeated.
   *
   * @param reads {@code null} if they need no guard
   * @param writes told of each command at the master besides the client; {@code null} for nobody
   * @param cached {@code null} if its reads bypass the cache
   */
  public RoutingExecutor view(
      CallContext own,
      ReadGuard reads,
      SessionState writes,
      CachedReads cached,
      Runnable whenClosed) {
    return new RoutingExecutor(
        classifier, turns, own, retry.of(own), reads, writes, cached, whenClosed);
  }

  @Override
  public <T> T executeCommand(CommandObject<T> asked) {
    CallTrace trace = context.watch().begin(asked.getArguments());
    try {
      return trace == null ? execute(asked, null) : trace.around(() -> execute(asked, trace));
    } catch (ReplyBuilderException e) {
      throw e.thrown();
    }
  }

  /**
   * @param trace {@code null} if nobody observes
   */
  private <T> T execute(CommandObject<T> asked, CallTrace trace) {
    long start = context.clock().nanos();
    CommandObject<T> command = Blocked.patient(asked);
    context.scripts().note(command.getArguments());
    CommandIntent intent = classifier.classify(command.getArguments());
    if (intent == CommandIntent.MASTER_ONLY
        && context.scripts().knowsReadOnly(command.getArguments())) {
      intent = CommandIntent.ANY_NODE; // a replica without the script is told its text
    }
    CachedReply cached = cache == null ? null : cache.read(command, intent, start, trace);
    if (cached != null) {
      return cached.resultOf(command);
    }
    // The check of an earlier attempt also applies to the retry after NOSCRIPT.
    WriteRecovery recovery =
        intent == CommandIntent.MASTER_ONLY
            ? WriteRecovery.protecting(context, command.getArguments(), start)
            : null;
    try {
      while (true) {
        try {
          return guard != null && intent == CommandIntent.ANY_NODE
              ? read(command, start, trace)
              : run(command, intent, start, trace, recovery);
        } catch (JedisNoScriptException e) {
          command = context.scripts().healed(command, e); // the node ran nothing
          if (command == null) {
            if (recovery != null) {
              recovery.expectText(asked.getArguments());
            }
            throw e;
          }
        }
      }
    } finally {
      if (session != null && intent == CommandIntent.MASTER_ONLY) {
        session.wrote();
      } else if (intent == CommandIntent.ANY_NODE && (guard == null || !guard.follows())) {
        context.following().readElsewhere();
      }
    }
  }

  private <T> T run(
      CommandObject<T> command,
      CommandIntent intent,
      long start,
      CallTrace trace,
      WriteRecovery recovery) {
    if (intent == CommandIntent.MASTER_ONLY
        && (writes.isAsked()
            || recovery != null && recovery.hasRetriedLostWrite()
            || CommandTraits.has(command.getArguments(), Trait.AWAITS_WRITES))) {
      return repeated(command, intent, 0, context.routes().table(), start, null, trace, recovery)
          .run();
    }
    RouteTable<Lane> table = context.routes().table();
    int turn = intent == CommandIntent.ANY_NODE ? turn(table, command) : 0;
    Lane lane = impatient ? null : table.candidate(intent, turn, 0);
    ReadCost cost = intent == CommandIntent.ANY_NODE ? ReadCost.of(command.getArguments()) : null;
    if (lane == null
        || needsRounds(table, lane, cost, start)
        || needsRoleCheck(command, intent)
        || !lane.admits()) {
      return repeated(command, intent, turn, table, start, null, trace, recovery).run();
    }
    if (trace != null) {
      trace.at(lane.pool());
    }
    try {
      T reply =
          first(
              table,
              lane,
              command,
              start,
              cost,
              null,
              recovery == null ? null : recovery.protection());
      if (intent != CommandIntent.MASTER_ONLY) {
        return reply;
      }
      boolean blocks = command.getArguments().isBlocking(); // it was to wait, not the master late
      context.watch().wrote(lane.pool(), blocks ? context.clock().nanos() : start);
      return reply;
    } catch (RuntimeException e) {
      RepeatedCall<T> call = repeated(command, intent, turn, table, start, null, trace, recovery);
      call.failedAt(lane, e);
      return call.run();
    }
  }

  private <T> T read(CommandObject<T> command, long start, CallTrace trace) {
    context.watch().reads().read();
    RouteTable<Lane> table = context.routes().table();
    int turn = turn(table, command);
    boolean direct = guard.isPlain() && !impatient && !guard.prefersMaster(command.getArguments());
    Lane lane = direct ? table.candidate(CommandIntent.ANY_NODE, turn, 0) : null;
    long since = lane == null ? 0 : guard.since(command.getArguments());
    boolean any = lane != null && guard.needsNoProof(lane, since);
    Proofs.Standing proof = any || lane == null ? null : guard.proof(lane, since);
    ReadCost cost = ReadCost.of(command.getArguments());
    if (!any && proof == null || needsRounds(table, lane, cost, start) || !lane.admits()) {
      return guarded(command, turn, table, start, trace).run();
    }
    if (trace != null) {
      trace.at(lane.pool());
    }
    try {
      T reply = first(table, lane, command, start, cost, proof, null);
      if (proof != null) {
        guard.servedByProof(start);
      }
      return reply;
    } catch (TooStaleException e) {
      return guarded(command, turn, table, start, trace).run();
    } catch (RuntimeException e) {

      RepeatedCall<T> call = guarded(command, turn, table, start, trace);
      call.failedAt(lane, e);
      return call.run();
    }
  }

  /** Selects the first node of a read among those that share the reads. */
  private int turn(RouteTable<Lane> table, CommandObject<?> read) {
    if (!table.takesTurns()) {
      return 0;
    }
    if (guard != null && guard.isMonotonic()) {
      return guard.threadTurn();
    }
    int affinity = KeyAffinity.of(read.getArguments());
    return affinity == KeyAffinity.NONE ? turns.getAndIncrement() : table.turnOf(affinity);
  }

  /** Returns whether a read needs a PING first, or may have to wait for a busy replica. */
  private boolean needsRounds(RouteTable<Lane> table, Lane lane, ReadCost cost, long now) {
    return cost != null
        && (ReadLimits.needsPing(ReadTable.of(cost), lane, now)
            || CandidateRounds.keepsBusyReplicas(context, table, cost));
  }

  /**
   * Returns whether a session or a lag bound applies to a read that only the master runs, such as
   * SCAN.
   */
  private boolean needsRoleCheck(CommandObject<?> command, CommandIntent intent) {
    return intent == CommandIntent.MASTER_ONLY
        && guard != null
        && guard.isStrict()
        && SideEffects.of(command.getArguments()) == SideEffect.READ;
  }

  /** See {@link Attempt#first}. */
  private <T> T first(
      RouteTable<Lane> table,
      Lane lane,
      CommandObject<T> command,
      long start,
      ReadCost cost,
      Proofs.Standing proof,
      WriteProtection protection) {
    CommandIntent intent = cost == null ? CommandIntent.MASTER_ONLY : CommandIntent.ANY_NODE;
    boolean mayLeave = lane.isReplica() && table.candidates(intent) > 1;
    Carrier<T> carrier = SharedAttempt.of(context, session, lane, command, intent, start, null);
    if (!(carrier instanceof SharedAttempt<T> shared)) {
      Lender lender =
          carrier instanceof PoolUntilShared<T> until
              ? until::borrow
              : Lender.of(command.getArguments());
      T reply =
          Attempt.first(context, lane, command, start, cost, mayLeave, proof, lender, protection);
      return SharedAttempt.noteIfLarge(context, lane, carrier, command, reply);
    }
    boolean longRead = mayLeave && ReadTable.of(cost).mayOccupyNode();
    int patience = mayLeave && !longRead ? ReadLimits.patienceMillis(context, lane, 0, false) : 0;
    return shared.protectedBy(protection).waitingFor(patience, longRead).run(proof);
  }

  private <T> RepeatedCall<T> guarded(
      CommandObject<T> command, int turn, RouteTable<Lane> table, long start, CallTrace trace) {
    ReadGuard.Call call = guard.call(command.getArguments(), start);
    return repeated(command, CommandIntent.ANY_NODE, turn, table, start, call, trace, null);
  }

  private <T> RepeatedCall<T> repeated(
      CommandObject<T> command,
      CommandIntent intent,
      int turn,
      RouteTable<Lane> table,
      long start,
      ReadGuard.Call read,
      CallTrace trace,
      WriteRecovery recovery) {
    CandidateRounds rounds =
        new CandidateRounds(
            context,
            retry,
            intent,
            turn,
            table,
            start,
            read,
            () -> CommandNames.name(command.getArguments()));
    if (intent == CommandIntent.ANY_NODE) {
      rounds.ofRead(ReadCost.of(command.getArguments()));
    } else if (needsRoleCheck(command, intent)) {
      rounds.ofMasterReads(session != null);
    }
    DurableWrite write = null;
    if (intent == CommandIntent.MASTER_ONLY
        && writes.isAsked()
        && DataWrites.contain(command.getArguments())) {
      write = writes.write(context, rounds.deadline());
      rounds.ofDurableWrite();
    }
    return new RepeatedCall<>(
        context,
        session,
        command,
        rounds,
        start,
        trace,
        write,
        recovery == null ? new WriteRecovery(context) : recovery);
  }

  @Override
  public void close() {
    onClose.run();
  }

  public static JedisException closedClient(CallContext context) {
    return new JedisException("Client '" + context.config().clientName() + "' is closed");
  }
}
