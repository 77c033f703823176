package io.github.jedisfailover.internal.monitor.core.operator;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.durability.DefaultCopiesRule;
import io.github.jedisfailover.internal.monitor.core.durability.SyncReplicaJoinRule;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;

/**
 * Carries out an operator's orders and answers each once. Where Sentinel stores its configuration
 * first, the answer comes after the {@link CoreAction.Persist} of the same step.
 */
public final class OperatorRule {
  static final String NOT_SAVED = "ERR Failed to save config file. Check server logs.";
  private static final String CONFIGURED =
      "ERR this monitor is embedded in an application, which configures its masters";

  private final CoreState s;
  private final GroupRule groups;
  private final SwitchoverOrders switchovers;
  private final SettleRule settling;
  private final SyncReplicaJoinRule attaching;
  private final SetOrder sets;
  private final ConfigOrder configs;

  public OperatorRule(
      CoreState state,
      GroupRule groups,
      SwitchoverOrders switchovers,
      SettleRule settling,
      SyncReplicaJoinRule attaching) {
    this.attaching = attaching;
    this.settling = settling;
    this.s = state;
    this.groups = groups;
    this.switchovers = switchovers;
    this.sets = new SetOrder(state);
    this.configs = new ConfigOrder(state);
  }

  public void carryOut(long ticket, Order order) {
    if (order instanceof Order.Failover o) {
      switchovers.failover(ticket, o);
    } else if (order instanceof Order.Switchover o) {
      switchovers.switchover(ticket, o);
    } else if (order instanceof Order.Settle o) {
      settle(ticket, o);
    } else if (order instanceof Order.Attach o) {
      attach(ticket, o);
    } else if (order instanceof Order.RequestCopies o) {
      requestCopies(ticket, o);
    } else if (order instanceof Order.Reset o) {
      reset(ticket, o);
    } else if (order instanceof Order.Monitor o) {
      monitor(ticket, o);
    } else if (order instanceof Order.Remove o) {
      remove(ticket, o);
    } else if (order instanceof Order.Set o) {
      set(ticket, o);
    } else if (order instanceof Order.FlushConfig) {
      store(ticket);
    } else if (order instanceof Order.ConfigSet o) {
      after(ticket, configs.set(o.words()));
    } else if (order instanceof Order.Debug o) {
      answer(ticket, configs.debug(o.words()));
    } else if (order instanceof Order.SimulateFailure o) {
      simulate(ticket, o);
    }
  }

  private void settle(long ticket, Order.Settle o) {
    Group g = s.groups.get(o.master());
    Optional<String> obstacle =
        g == null ? Optional.of(ProtocolText.NO_SUCH_MASTER) : settling.settle(g, o.node(), ticket);
    obstacle.ifPresent(text -> refuse(ticket, text));
  }

  private void attach(long ticket, Order.Attach o) {
    Group g = s.groups.get(o.master());
    if (g == null) {
      refuse(ticket, ProtocolText.NO_SUCH_MASTER);
    } else if (!attaching.agrees(g, o.epoch(), o.node())) {
      refuse(
          ticket, "NOATTACH this monitor has another configuration, or an election is in progress");
    } else {
      if (s.storing) {
        s.awaitDisk.add(ticket);
      }
      answer(ticket, new OrderResult.Done());
    }
  }

  private void requestCopies(long ticket, Order.RequestCopies o) {
    Group g = s.groups.get(o.master());
    if (g == null) {
      refuse(ticket, ProtocolText.NO_SUCH_MASTER);
    } else {
      answer(ticket, new OrderResult.Done());
      DefaultCopiesRule.request(s, g);
    }
  }

  private void reset(long ticket, Order.Reset o) {
    List<Group> known = o.masters().stream().map(s.groups::get).filter(g -> g != null).toList();
    known.forEach(switchovers::cancel);
    known.forEach(groups::reset);
    answer(ticket, new OrderResult.Count(known.size()));
  }

  /**
   * In an application these would be gone with the next start, or be unknown to its clients. What
   * Sentinel itself would refuse is told in its words.
   */
  private void monitor(long ticket, Order.Monitor o) {
    if (o.port() < 1 || o.port() > 65_535) {
      refuse(ticket, "ERR Invalid port number.");
    } else if (s.groups.containsKey(o.master())) {
      refuse(ticket, "ERR Duplicate master name.");
    } else if (!s.discovers) {
      refuse(ticket, CONFIGURED);
    } else {
      MasterSettings settings =
          new MasterSettings(
              o.master(),
              o.quorum(),
              s.period(Period.DEFAULT_DOWN_AFTER),
              s.period(Period.DEFAULT_FAILOVER_TIMEOUT),
              1);
      groups.add(settings, new NodeAddress(o.host(), o.port()));
      store(ticket);
    }
  }

  private void remove(long ticket, Order.Remove o) {
    Group g = s.groups.get(o.master());
    if (g == null) {
      refuse(ticket, ProtocolText.NO_SUCH_MASTER);
    } else if (!s.discovers) {
      refuse(ticket, CONFIGURED);
    } else {
      groups.remove(g);
      store(ticket);
    }
  }

  private void set(long ticket, Order.Set o) {
    Group g = s.groups.get(o.master());
    if (g == null) {
      refuse(ticket, ProtocolText.NO_SUCH_MASTER);
      return;
    }
    MasterSettings before = g.settings;
    Optional<String> error = sets.apply(g, o);
    if (error.isPresent()) {
      // as Sentinel: the error is told although the earlier pairs of the line stay
      refuse(ticket, error.get());
      if (!g.settings.equals(before)) {
        s.persist();
      }
    } else {
      store(ticket);
    }
  }

  /** A process may be ended for a test; an application must not be. */
  private void simulate(long ticket, Order.SimulateFailure o) {
    if (!s.discovers) {
      refuse(ticket, "ERR an embedded monitor cannot simulate a crash");
      return;
    }
    s.simulated = o.flags();
    answer(ticket, new OrderResult.Done());
  }

  private void after(long ticket, OrderResult result) {
    if (result instanceof OrderResult.Done) {
      store(ticket);
    } else {
      answer(ticket, result);
    }
  }

  private void store(long ticket) {
    if (!s.remembers) {
      refuse(ticket, NOT_SAVED);
      return;
    }
    s.persist();
    s.awaitDisk.add(ticket);
    answer(ticket, new OrderResult.Done());
  }

  /** The answers after the barrier were not given: now they are errors. */
  public void notStored() {
    s.awaitDisk.forEach(ticket -> refuse(ticket, NOT_SAVED));
    s.awaitDisk.clear();
  }

  private void refuse(long ticket, String text) {
    answer(ticket, new OrderResult.Refused(text));
  }

  private void answer(long ticket, OrderResult result) {
    s.act(new CoreAction.AnswerOperator(ticket, result));
  }
}
