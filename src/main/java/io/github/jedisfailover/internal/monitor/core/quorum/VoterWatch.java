package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Reports problems of the monitors themselves before a master fails: a monitor is unreachable, too
 * few can vote, or a monitor that is not in the configured list votes too.
 */
@NullMarked
public final class VoterWatch {
  /** A running monitor sends a hello every two seconds. */
  private static final long UNLISTED_EXPIRY_MILLIS = 10_000;

  /** Further unlisted monitors would add nothing to the warning. */
  private static final int MAX_UNLISTED = 15;

  private final CoreState s;

  public VoterWatch(CoreState state) {
    this.s = state;
  }

  /**
   * Called after the peers were checked. A missing monitor is logged once, not once for each group.
   */
  public void onTick(Group g) {
    if (!g.strangers.isEmpty()) {
      g.strangers.values().removeIf(heardAt -> s.now - heardAt > UNLISTED_EXPIRY_MILLIS);
    }
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      PeerNode peer = e.getKey();
      if (peer.missed ? !e.getValue().sDown && !isMissing(peer) : e.getValue().sDown) {
        peer.missed = !peer.missed;
        logChange(g, peer);
      }
    }
  }

  /** How many voters answer and can vote, including this one. */
  public int voting(Group g) {
    int voting = s.remembers && !s.diskFails ? 1 : 0;
    for (PeerNode.Opinion o : g.opinions.values()) {
      voting += !o.sDown && o.votes ? 1 : 0;
    }
    return voting;
  }

  /** For reports only: unlike {@link #voting}, it leaves out a disconnected monitor at once. */
  public int available(Group g) {
    int available = s.remembers && !s.diskFails ? 1 : 0;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      available += !e.getValue().sDown && e.getKey().link.up() && e.getValue().votes ? 1 : 0;
    }
    return available;
  }

  private List<String> absent(Group g) {
    List<String> absent = new ArrayList<>();
    if (!s.remembers || s.diskFails) {
      absent.add(s.me + " cannot vote");
    }
    g.opinions.forEach(
        (peer, o) -> {
          boolean silent = o.sDown || !peer.link.up();
          if (silent || !o.votes) {
            absent.add(peer.target.address() + (silent ? " does not answer" : " cannot vote"));
          }
        });
    return absent;
  }

  public int needed(Group g) {
    return Math.max(s.majority(g), g.settings.quorum());
  }

  /** A remark if too few voters can vote. A monitor that discovers its peers may not know all. */
  public Optional<String> shortage(Group g) {
    if (available(g) >= needed(g)) {
      return Optional.empty();
    }
    List<String> absent = absent(g).stream().sorted().toList();
    return absent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%d of %d monitors can vote%s, because %d are needed (%s). Start the missing monitors and check each stateDirectory and masterName or, if the master has failed, %s"
                .formatted(
                    available(g),
                    s.voters(g),
                    Kind.TOO_FEW_VOTERS.phrase,
                    needed(g),
                    String.join(", ", absent),
                    Readiness.SETTLE));
  }

  /** A remark while this voter has no saved state. See {@link Election#remember}. */
  public Optional<String> awaitedVoters(Group g) {
    if (s.remembers) {
      return Optional.empty();
    }
    List<NodeAddress> awaited =
        g.opinions.keySet().stream()
            .filter(peer -> !peer.heardDirectly || !Election.hasToldAll(g, peer))
            .map(peer -> peer.target.address())
            .toList();
    String end =
        s.groups.values().stream().anyMatch(Election::hasExplicitCopies)
            ? "because with 'copies' all monitors must answer once"
            : "or wait %d s after a majority of the monitors has started"
                .formatted(2 * s.period(Period.ELECTION_TIMEOUT) / 1_000);
    return Optional.of(
        "Monitor %s has no saved state and cannot vote while it waits for %s. Start the missing monitors, %s"
            .formatted(s.me, awaited.isEmpty() ? "the other monitors" : awaited, end));
  }

  private boolean isMissing(PeerNode peer) {
    return s.groups.values().stream()
        .map(g -> g.opinions.get(peer))
        .anyMatch(opinion -> opinion != null && opinion.sDown);
  }

  private void logChange(Group g, PeerNode peer) {
    String count = available(g) + " of " + s.voters(g) + " monitors can vote";
    String voter = "Monitor " + peer.target.address();
    if (peer.missed) {
      String reason = peer.link.up() ? "" : peer.link.lostBy();
      s.logWarning(
          g,
          "%s does not answer%s: %s, and a failover needs %d. Start that monitor, or check the network"
              .formatted(voter, reason.isEmpty() ? "" : " (" + reason + ")", count, needed(g)));
    } else {
      s.log(g, voter + " is back: " + count);
    }
  }

  /** Records a hello from an address that is not in the list of configured monitors. */
  void onUnlistedHello(Hello hello) {
    Group g = s.groups.get(hello.masterName());
    NodeAddress from = hello.sender();
    if (g == null || g.strangers.size() >= MAX_UNLISTED && !g.strangers.containsKey(from)) {
      return;
    }
    if (g.strangers.put(from, s.now) == null) {
      s.logWarning(
          g,
          "Monitor %s also votes on this group but is not in this monitor's list. Different lists can elect two masters (split brain). Configure the same 'monitors' in all JVMs"
              .formatted(from));
    }
  }
}
