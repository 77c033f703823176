package io.github.jedisfailover.internal.program.sentinel.conf;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.program.sentinel.conf.option.CNumbers;
import io.github.jedisfailover.internal.program.sentinel.conf.option.ConfWords;
import io.github.jedisfailover.internal.program.sentinel.conf.option.Refused;
import io.github.jedisfailover.internal.program.sentinel.conf.option.Surroundings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A master while its lines are being read. */
final class MasterDraft {
  private final ConfAddress address;
  private MasterSettings options;
  long configEpoch;
  long leaderEpoch;

  private final Map<String, String> renamed = new LinkedHashMap<>();
  private final Set<String> renamedNames = new HashSet<>();
  private final List<ConfAddress> replicas = new ArrayList<>();
  private final Set<String> replicaNames = new HashSet<>();
  private final Map<String, MasterConf.Peer> peers = new LinkedHashMap<>();

  MasterDraft(String name, ConfAddress address, int quorum) {
    this.address = address;
    this.options = new MasterSettings(name, quorum);
  }

  void take(MasterOption option, List<String> values, Surroundings around) throws Refused {
    String value = values.get(0);
    switch (option.kind()) {
      case COUNT -> options = options.with(option, CNumbers.atoi(value));
      case TIME -> options = options.with(option, time(value, 1, "negative or zero"));
      case TIME_OR_OFF -> options = options.with(option, time(value, 0, "negative"));
      case SCRIPT -> {
        if (!around.executable(value)) {
          throw new Refused(option.notExecutable() + ".");
        }
        options = options.with(option, value);
      }
      case LOGIN -> options = options.with(option, value);
      case RENAMING -> rename(value, values.get(1));
    }
  }

  private static int time(String value, int least, String wrong) throws Refused {
    int millis = CNumbers.atoi(value);
    if (millis < least) {
      throw new Refused(wrong + " time parameter.");
    }
    return millis;
  }

  private void rename(String command, String newName) throws Refused {
    if (!renamedNames.add(ConfWords.lower(command))) {
      throw new Refused("Same command renamed multiple times with rename-command.");
    }
    renamed.put(command, newName);
  }

  /** The real one knows replicas by the address that it announces. */
  void replica(ConfAddress replica, boolean announceHostnames) throws Refused {
    String host = announceHostnames ? replica.host() : replica.ip();
    if (!replicaNames.add(host + ":" + replica.port())) {
      throw new Refused("Duplicate hostname and port for replica.");
    }
    replicas.add(replica);
  }

  void peer(ConfAddress peer, String id) throws Refused {
    if (peers.putIfAbsent(id, new MasterConf.Peer(peer, id)) != null) {
      throw new Refused("Duplicate runid for sentinel.");
    }
  }

  MasterConf conf() {
    return new MasterConf(
        address,
        options.withRenamed(renamed),
        new MasterConf.Memory(configEpoch, leaderEpoch, replicas, List.copyOf(peers.values())));
  }
}
