package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/** The driver's side of the connections of monitors. */
final class SimLinks {
  private final SimWorld w;

  SimLinks(SimWorld world) {
    this.w = world;
  }

  private boolean reachable(SimMonitor m, Target t) {
    boolean there =
        t instanceof Target.Redis r
            ? w.nodes.containsKey(r.address()) && w.nodes.get(r.address()).alive
            : w.peers.at(t.address()) != null && w.peers.at(t.address()).alive;
    return there && w.connected(m.address, t.address());
  }

  private int farEnd(Target t) {
    if (t instanceof Target.Redis r) {
      return w.nodes.get(r.address()).process();
    }
    SimMonitor peer = w.peers.at(t.address());
    return peer == null ? -1 : peer.life;
  }

  /** The driver's side of a link: notices loss, tries again. */
  void connect(SimMonitor m, int life, Target t) {
    if (!m.alive || m.life != life || !m.links.containsKey(t)) {
      return;
    }
    boolean up = m.links.get(t);
    // A cut network loses messages but no connection; a dead process resets it.
    boolean dead =
        t instanceof Target.Redis r
            ? !w.nodes.get(r.address()).alive
            : w.peers.at(t.address()) == null || !w.peers.at(t.address()).alive;
    boolean refused = w.refuses(m.address, t.address());
    boolean silent = dead && t instanceof Target.Redis && w.nodes.get(t.address()).silent;
    boolean told = refused || w.connected(m.address, t.address()) && !silent;
    boolean another = up && !m.farEnds.get(t).equals(farEnd(t));
    if (up && (refused || dead || another)) {
      m.links.put(t, false);
      m.failures.put(t, 0);
      w.input(m, life, new LinkDown(t, "reset", told ? Sign.CLOSED : Sign.NONE));
    } else if (!up) {
      boolean there = !refused && reachable(m, t);
      m.links.put(t, there);
      m.farEnds.put(t, farEnd(t));
      m.failures.merge(t, there ? 0 : 1, Integer::sum);
      Sign sign = told ? Sign.REFUSED : Sign.NONE;
      w.input(m, life, there ? new CoreInput.LinkUp(t) : new LinkDown(t, "refused", sign));
    }
    // Where there are many runs nobody looks at a link that stands: see changed().
    if (!w.histories || !m.links.get(t)) {
      w.at(pause(m, t), () -> connect(m, life, t));
    }
  }

  /** After a loss at once, then soon for some times, then at the link's pace. */
  private long pause(SimMonitor m, Target t) {
    int failures = m.failures.getOrDefault(t, 0);
    if (m.links.get(t) || failures >= LinkDown.SOON) {
      return 20 + w.random.nextInt(w.faults ? 300 : 100);
    }
    return failures == 0 ? 1 : LinkDown.SOON_MILLIS;
  }

  /** A process at this address has begun or ended. */
  void changed(NodeAddress address) {
    if (!w.histories) {
      return;
    }
    for (SimMonitor m : w.monitors) {
      int life = m.life;
      for (Target t : List.copyOf(m.links.keySet())) {
        if (t.address().equals(address)) {
          w.at(1 + w.random.nextInt(3), () -> lookAgain(m, life, t));
        }
      }
    }
  }

  private void lookAgain(SimMonitor m, int life, Target t) {
    if (m.life == life && Boolean.TRUE.equals(m.links.get(t))) {
      connect(m, life, t);
    }
  }
}
