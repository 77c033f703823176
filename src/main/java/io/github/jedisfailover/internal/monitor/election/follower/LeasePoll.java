package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the lease for fenced writes by reading the registers, so it needs no leader. If a
 * majority names the client's master and no suspicion, that master cannot be replaced for one lease
 * from the start of the read: a leader commits its suspicion on a majority first, and then waits.
 */
@NullMarked
public final class LeasePoll {
  private static final long IDLE_MILLIS = 60_000;
  private static final int POLLS_PER_LEASE = 4;
  private static final long FIRST_RETRY_MILLIS = 10;

  private final Context context;
  private final NodeAccess access;
  private final Readers readers;
  private @Nullable NodeAddress master;
  private MasterProcess process = MasterProcess.HELD;
  private String denial = "";
  private long usedAt = Context.NEVER;
  private long until = Context.NEVER;
  private long polledAt = Context.NEVER;
  private long retryMillis = FIRST_RETRY_MILLIS;

  LeasePoll(Context context, NodeAccess access, Readers readers) {
    this.context = context;
    this.access = access;
    this.readers = readers;
  }

  public void use() {
    usedAt = context.now();
  }

  boolean isUsed() {
    return context.now() - usedAt < IDLE_MILLIS;
  }

  /** Called before the client is given a topology. */
  void follow(@Nullable NodeAddress nextMaster, MasterProcess nextProcess) {
    if (!Objects.equals(master, nextMaster) || !process.equals(nextProcess)) {
      master = nextMaster;
      process = nextProcess;
      revoke();
    }
  }

  void revoke() {
    extend(Context.NEVER);
    pollSoon();
  }

  void pollSoon() {
    polledAt = Context.NEVER;
    retryMillis = FIRST_RETRY_MILLIS;
  }

  private void extend(long end) {
    until = end;
    context.emit(new ElectionAction.Lease(end));
  }

  void advance(ElectionRecord known) {
    long period = Math.max(FIRST_RETRY_MILLIS, known.leaseMillis() / POLLS_PER_LEASE);
    if (!isUsed()
        || !context.isDue(polledAt + (until > polledAt ? period : Math.min(period, retryMillis)))) {
      return;
    }
    long askedAt = context.now();
    polledAt = askedAt;
    retryMillis = Math.min(period, 2 * retryMillis);
    context.wakeBy(askedAt + retryMillis);
    List<NodeReport> reports = new ArrayList<>();
    for (NodeAddress member : known.members().all()) {
      read(
          readers.of(context.dialAddress(member)),
          report -> {
            reports.add(report.at(member));
            new Registers(reports, context.settings().name(), context.seeds(), known)
                .committed()
                .filter(record -> grants(record) && askedAt + record.leaseMillis() > until)
                .ifPresent(record -> extend(askedAt + record.leaseMillis()));
          });
    }
  }

  private boolean grants(ElectionRecord record) {
    return record.master().equals(master)
        && process.admits(record.masterRunId())
        && record.confirmed()
        && !record.suspect();
  }

  /** A connection leads to one process, so {@code INFO} is needed only once. */
  private void read(Readers.Reader reader, Consumer<NodeReport> callback) {
    NodeReport last = reader.report;
    if (reader.isBusy()) {
      return;
    } else if (last != null) {
      reader.channel.send(
          List.of(NodeReport.READ),
          replies ->
              NodeReport.setting(checked(replies.get(0))).map(last::with).ifPresent(callback));
      return;
    }
    reader.channel.send(
        List.of(NodeReport.INFO, NodeReport.READ),
        replies ->
            NodeReport.of(reader.channel.node(), replies.get(0), checked(replies.get(1)))
                .ifPresent(
                    report -> {
                      reader.report = report;
                      callback.accept(report);
                    }));
  }

  private Object checked(Object reply) {
    String error = NodeChannel.error(List.of(reply));
    denial = until < context.now() ? access.leaseDenial(error) : "";
    return reply;
  }

  /** The missing permission of a client that never leads; otherwise empty. */
  public String denial() {
    return denial;
  }
}
