package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.quorum.HelloRule;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.LinkHealth;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;

/** What comes of links: up, down, pings and their answers, and connections that only seem to be. */
public final class LinkRule {
  /** After a {@code SCRIPT KILL}, only a valid reply ends the suspicion of the master. */
  private static final long PING_AFTER_KILL_MILLIS = 50;

  private final CoreState s;
  private final InfoRule infos;
  private final HelloRule hellos;

  public LinkRule(CoreState state, InfoRule infos, HelloRule hellos) {
    this.s = state;
    this.infos = infos;
    this.hellos = hellos;
  }

  /** An input from a link that is no longer open changes nothing. */
  public void take(CoreInput.FromLink input) {
    Target target = input.target();
    Group g = s.groups.get(input.masterName());
    WatchedNode n = g == null ? null : g.node(target.address());
    PeerNode p = target instanceof Target.Peer ? s.peers.get(target.address()) : null;
    if (n != null) {
      boolean wasUp = n.link.up();
      take(n.link, input);
      take(g, n, input, wasUp);
    } else if (p != null) {
      take(p.link, input);
      if (input instanceof CoreInput.LinkUp) {
        s.groups.values().stream()
            .filter(x -> x.opinions.containsKey(p))
            .forEach(x -> hellos.sayTo(x, p));
      }
    }
  }

  private void take(LinkHealth link, CoreInput.FromLink input) {
    if (input instanceof CoreInput.LinkUp) {
      link.connected(s.now);
      ping(link, input.target());
    } else if (input instanceof CoreInput.LinkDown in) {
      // With node election, a rival can close a connection that is not up yet.
      if (in.sign() == CoreInput.LinkDown.Sign.CLOSED && (link.up() || !s.elected)) {
        link.host.closed(s.now);
      }
      link.host.disconnected(in.sign(), s.now);
      link.disconnected(s.now, in.reason());
      if (in.followsErrorReply()) {
        link.repliedError(s.now);
      }
    } else if (input instanceof CoreInput.IdleChanged in) {
      link.host.idle(in.state());
      if (in.state() == IdleConnection.CLOSED && !link.up()) {
        link.host.closed(s.now);
      }
    } else if (input instanceof CoreInput.Dialed in) {
      if (in.connected() && link.host.refusesDials() && link.up() && !link.answers()) {
        // The replicas may copy the new process long before the silent connection times out.
        s.act(new CoreAction.Reconnect(in.dial().target()));
      }
      link.host.dialed(in, s.now);
    } else if (input instanceof CoreInput.PingSent) {
      link.pingSent(s.now);
    } else if (input instanceof CoreInput.Pong in) {
      link.pong(s.now, valid(in.reply()));
      link.host.alive(s.now);
    }
  }

  private void take(Group g, WatchedNode n, CoreInput input, boolean wasUp) {
    if (input instanceof CoreInput.LinkUp) {
      n.connected();
      infos.ask(g, n);
    } else if (input instanceof CoreInput.LinkDown in) {
      if (wasUp) {
        String payload = Texts.node(g, n) + " #" + in.reason();
        s.report(g, CoreAction.Level.DEBUG, "-cmd-link-reconnection", payload);
      }
      if (in.sign() == CoreInput.LinkDown.Sign.BUSY) {
        n.link.repliedBusy(in.reason(), s.now);
      } else {
        n.link.script.lostContact();
      }
      g.failover().linkLost(n);
    } else if (input instanceof CoreInput.Pong in) {
      pong(n, in);
    } else if (input instanceof CoreInput.KillAnswered in) {
      ScriptKillRule.onReply(s, g, n, in.reply());
    } else if (input instanceof CoreInput.HelloSaid) {
      n.helloSaid(s.now);
    } else if (input instanceof CoreInput.SavePointsRead in) {
      n.savePointsRead(in.configured());
    } else if (input instanceof CoreInput.MasterauthRead in) {
      MasterauthWarning.onReply(s, g, n, in);
    } else if (input instanceof CoreInput.DiskErrorChecked in) {
      n.diskErrorChecked(in.stopsWrites());
    } else if (input instanceof CoreInput.InfoRead in) {
      boolean before = n.process().isRebooting();
      infos.read(g, n, in.info(), in.number());
      if (n.process().isRebooting() && !before) {
        ping(n.link, n.target); // whether it loads its data
      }
    }
  }

  private void pong(WatchedNode n, CoreInput.Pong in) {
    ServerError error = ServerError.of(in.reply());
    boolean refusesWrites = error == ServerError.MISCONF;
    n.link.replied(s.now, error == ServerError.NOAUTH, refusesWrites);
    boolean pong = in.reply().startsWith("PONG");
    if (pong && n.loads()) {
      s.askInfo(n); // what it has
    }
    if (refusesWrites || pong) {
      n.process().endReboot(); // it has loaded its data
    } else if (error == ServerError.BUSY) {
      n.link.repliedBusy(in.reply(), s.now);
    }
  }

  /** As Sentinel: a node that loads its data, or has lost its master, is alive. */
  private boolean valid(String reply) {
    return reply.startsWith("PONG")
        || ServerError.of(reply) == ServerError.LOADING
        || ServerError.of(reply) == ServerError.MASTERDOWN
        || ServerError.of(reply) == ServerError.MISCONF && s.departures.fullDisk();
  }

  public void killScripts(Group g) {
    g.nodes().forEach(n -> ScriptKillRule.killIfDue(s, g, n));
  }

  public void pingNodes(Group g) {
    long often = g.settings.downAfterMillis() / (s.departures.closerPings() ? 2 : 1);
    long master = masterPingPeriod(g);
    for (WatchedNode n : g.nodes()) {
      long period = n == g.master() ? master : often;
      pingIfDue(
          n.link, n.target, n.link.script.awaitsKill(s.now) ? PING_AFTER_KILL_MILLIS : period);
    }
  }

  long masterPingPeriod(Group g) {
    // The silence of a master counts from the next PING, and writes wait for all of that time.
    long period = g.settings.downAfterMillis() / (s.departures.closerPings() ? 10 : 1);
    if (g.settings.unreachableAfterMillis() > 0) {
      period = Math.min(period, FailureTable.PROBE_MILLIS);
    }
    return Math.min(period, s.period(Period.PING));
  }

  public void pingPeers() {
    s.peers.values().forEach(p -> pingIfDue(p.link, p.target, patience(p)));
  }

  /** Of the group that calls this peer down first. */
  private long patience(PeerNode peer) {
    long shortest = Long.MAX_VALUE;
    for (Group g : s.groups.values()) {
      if (g.opinions.containsKey(peer)) {
        shortest = Math.min(shortest, g.settings.downAfterMillis());
      }
    }
    return shortest;
  }

  private void pingIfDue(LinkHealth link, Target target, long longest) {
    if (link.pingDue(s.now, Math.min(s.period(Period.PING), longest))) {
      ping(link, target);
    }
  }

  void ping(LinkHealth link, Target target) {
    link.pingAsked(s.now);
    s.act(new CoreAction.Ping(target));
  }

  /**
   * As Sentinel: a connection that has been silent for half the patience is made anew, once it is
   * old enough. The far end may have lost it without a word.
   */
  public void cutHalfOpen(Group g) {
    if (s.elected) {
      return; // The leader waits longer, because it cannot take over a node that runs a script.
    }
    long age = s.period(Period.MIN_LINK_RECONNECT);
    for (WatchedNode n : g.nodes()) {
      if (!n.link.script.isRunning()
          && n.link.seemsHalfOpen(s.now, age, g.settings.downAfterMillis() / 2)) {
        cut(n.link, n.target);
      }
    }
  }

  public void cutHalfOpenPeers() {
    long age = s.period(Period.MIN_LINK_RECONNECT);
    for (PeerNode p : s.peers.values()) {
      if (p.link.seemsHalfOpen(s.now, age, patience(p) / 2)) {
        cut(p.link, p.target);
      }
    }
  }

  private void cut(LinkHealth link, Target target) {
    link.cutAsked(s.now);
    s.act(new CoreAction.CutLink(target));
  }

  public void hint(Group g, CoreInput.Hint in) {
    WatchedNode n = g.node(in.node());
    if (n != null && n.link.up() && s.now - n.infoAskedAt() >= Times.INFO_PERIOD_AWAITED) {
      s.askInfo(n);
      ping(n.link, n.target);
    }
  }
}
