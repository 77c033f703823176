package io.github.jedisfailover.internal.monitor.core.operator;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.failover.FailoverFlow;
import io.github.jedisfailover.internal.monitor.core.failover.SwitchoverNoticeRule;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt.Trigger;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Executes an operator's commands to replace the master. A command waits while its switchover is
 * announced, and is checked again on each tick.
 */
@NullMarked
public final class SwitchoverOrders {
  private static final String IN_PROGRESS = "INPROG Failover already in progress";

  /** Covers a reconnection, which Redis retries each second, and the INFO that reports it. */
  private static final long REJOIN_MILLIS = 3_000;

  private final CoreState s;
  private final FailoverFlow flow;
  private final MasterRule masters;
  private final SwitchoverNoticeRule notice;
  private final Map<String, Request> announced = new TreeMap<>();

  /**
   * @param ticket empty for {@code SENTINEL FAILOVER}, which is answered when it is accepted
   */
  private record Request(
      String group, NodeAddress from, Optional<NodeAddress> to, OptionalLong ticket) {}

  public SwitchoverOrders(
      CoreState state, FailoverFlow flow, MasterRule masters, SwitchoverNoticeRule notice) {
    this.s = state;
    this.flow = flow;
    this.masters = masters;
    this.notice = notice;
  }

  void failover(long ticket, Order.Failover order) {
    Group g = s.groups.get(order.master());
    Optional<String> obstacle =
        announced.containsKey(order.master())
            ? Optional.of(IN_PROGRESS)
            : obstacle(g, Optional.empty());
    obstacle.ifPresent(text -> refuse(ticket, text));
    if (g != null && obstacle.isEmpty()) {
      s.act(new CoreAction.AnswerOperator(ticket, new OrderResult.Done()));
      advance(new Request(g.name(), g.master().address(), Optional.empty(), OptionalLong.empty()));
    }
  }

  void switchover(long ticket, Order.Switchover order) {
    Group g = s.groups.get(order.master());
    if (g == null) {
      refuse(ticket, ProtocolText.NO_SUCH_MASTER);
    } else if (announced.containsKey(g.name())) {
      refuse(ticket, IN_PROGRESS);
    } else {
      Optional<NodeAddress> to = order.to().map(address -> g.known(s.names, address));
      advance(new Request(g.name(), g.master().address(), to, OptionalLong.of(ticket)));
    }
  }

  /** Ends an announced switchover, as a reset ends a running one. */
  void cancel(Group g) {
    Request request = announced.remove(g.name());
    if (request != null) {
      end(request, g, "ABORTED by a reset");
    }
  }

  public void onTick() {
    if (!announced.isEmpty()) {
      List.copyOf(announced.values()).forEach(this::advance);
    }
  }

  private void advance(Request request) {
    boolean accepted = announced.remove(request.group()) != null;
    Group g = s.groups.get(request.group());
    Optional<String> obstacle =
        g != null && !g.master().address().equals(request.from())
            ? Optional.of("ABORTED another monitor has replaced the master")
            : obstacle(g, request.to());
    if (g == null || obstacle.isPresent()) {
      end(request, accepted ? g : null, obstacle.orElseThrow());
      return;
    }
    Optional<String> unsafe = whyNoHandover(g);
    if (request.ticket().isEmpty()) {
      // A standalone monitor begins at once, as Redis Sentinel does.
      if (unsafe.isPresent() || s.discovers || notice.mayBegin(g)) {
        flow.force(g, Trigger.COMMAND, Optional.empty());
        return;
      }
    } else if (unsafe.isPresent()) {
      end(request, accepted ? g : null, unsafe.get());
      return;
    } else if (notice.mayBegin(g)) {
      flow.force(g, Trigger.SWITCHOVER, request.to());
      g.failover().answerWhenEnded(request.ticket().getAsLong());
      return;
    }
    announced.put(request.group(), request);
  }

  /**
   * @param announcedIn null if the request is rejected before its announcement
   */
  private void end(Request request, @Nullable Group announcedIn, String reply) {
    request.ticket().ifPresent(ticket -> refuse(ticket, reply));
    if (announcedIn != null) {
      announcedIn.announcedAt = Times.NEVER;
      s.logWarning(announcedIn, "The switchover was aborted. It could not begin: " + reply);
    }
  }

  private Optional<String> whyNoHandover(Group g) {
    if (s.tilt) {
      return Optional.of(
          ProtocolText.TILT + " this monitor is in TILT mode after a pause. Use another monitor");
    } else if (g.master().sDown() || !g.master().link.up()) {
      return Optional.of(
          "ERR the master is unreachable. A failover starts if it stays unreachable");
    } else if (!s.departures.handover()) {
      return Optional.of("ERR a switchover could lose writes, because the handover is disabled");
    }
    return Optional.empty();
  }

  private Optional<String> obstacle(@Nullable Group g, Optional<NodeAddress> to) {
    if (g == null) {
      return Optional.of(ProtocolText.NO_SUCH_MASTER);
    } else if (g.failingOver()) {
      return Optional.of(IN_PROGRESS);
    } else if (!s.remembers) {
      return Optional.of(
          "ERR this monitor has no saved state and cannot vote yet. Try again later");
    } else if (s.diskFails) {
      return Optional.of(
          "ERR this monitor cannot save its votes. Check its log, and use another monitor");
    }
    WatchedNode next = masters.candidate(g, to).orElse(null);
    if (next == null && isRejoining(g, to)) {
      return Optional.of(IN_PROGRESS);
    } else if (next == null) {
      return Optional.of("NOGOODSLAVE No suitable replica to promote");
    } else if (next.rejectsWritesAsMaster() && g.master().usable()) {
      return Optional.of(
          "NOGOODSLAVE %s cannot save its data and would reject writes as a master. Check its log, free disk space and run BGSAVE there"
              .formatted(next.address()));
    }
    return Optional.empty();
  }

  /** After a failover, a replica is a candidate only once a new INFO reply shows its link. */
  private boolean isRejoining(Group g, Optional<NodeAddress> to) {
    return s.now < g.term().switchedAt + REJOIN_MILLIS
        && g.replicas.values().stream()
            .filter(r -> to.map(r.address()::equals).orElse(true))
            .filter(r -> r.member() && r.usable())
            .anyMatch(r -> !r.hasFreshInfo() || !r.follows(g.master().address()));
  }

  private void refuse(long ticket, String text) {
    s.act(new CoreAction.AnswerOperator(ticket, new OrderResult.Refused(text)));
  }
}
