package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.quorum.HelloRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Announces a switchover to the clients, a fixed time before it begins. They then hold back the
 * calls that a demotion would spoil. The monitor waits for no reply, so no client can delay it.
 *
 * <p>The notice precedes the election, because writes can block from the first vote on.
 */
@NullMarked
public final class SwitchoverNoticeRule {
  private final CoreState s;
  private final HelloRule hellos;

  public SwitchoverNoticeRule(CoreState state, HelloRule hellos) {
    this.s = state;
    this.hellos = hellos;
  }

  /**
   * Announces a switchover unless that was done recently. Returns true once, when the notice has
   * elapsed and the switchover must begin.
   */
  public boolean mayBegin(Group g) {
    if (!g.isSwitchoverAnnounced(s.now)) {
      g.announcedAt = s.now;
      tellClients(g);
      hellos.announceSwitchover(g);
    }
    boolean elapsed = s.now - g.announcedAt >= Times.SWITCHOVER_NOTICE;
    if (elapsed) {
      g.announcedAt = Times.NEVER;
    }
    return elapsed;
  }

  /** Passes another monitor's announcement on to this monitor's clients. */
  public void heard(Hello hello) {
    Group g = s.groups.get(hello.masterName());
    if (hello.announcesSwitchover() && g != null && hello.configEpoch() == g.configEpoch()) {
      g.announcementHeardAt = s.now;
      tellClients(g);
    }
  }

  private void tellClients(Group g) {
    s.act(new CoreAction.AnnounceSwitchover(g.name(), g.configEpoch()));
    s.notice(g, "+switchover-announced", Texts.master(g) + " " + g.configEpoch());
  }
}
