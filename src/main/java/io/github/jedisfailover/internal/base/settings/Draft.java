package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.config.PubSubBuffer;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/** What was set by name so far. Not thread-safe. */
final class Draft {
  private static final Pattern NEAR = Pattern.compile(";(subnet|zone|near)=");

  final FailoverConfig.Builder client;
  final LoginDraft login = new LoginDraft();
  final CacheSettings cache = new CacheSettings();
  final List<Consumer<GenericObjectPoolConfig<?>>> pool = new ArrayList<>();
  final List<String> poolNames = new ArrayList<>();
  final List<UnaryOperator<RetryPolicy>> retry = new ArrayList<>();
  final List<NodeAddress> sentinels = new ArrayList<>();
  String zone;
  Map<NodeAddress, String> zones;
  Duration initialBackoff;
  Duration maxBackoff;
  boolean staticNodes;
  boolean jmx;

  private final StoresDraft voterTls = new StoresDraft("voterTls.");
  private final ListenerTlsDraft listenerTls = new ListenerTlsDraft();
  private final List<Preset> presets = new ArrayList<>();
  private MonitorConfig.Builder monitor;
  private ListenerConfig.Builder listener;
  private PubSubBuffer pubSubBuffer = PubSubBuffer.DEFAULT;
  private boolean votersSet;
  private boolean needsNodeElection;
  private ElectionMode election;
  private String monitorNeeds;

  Draft(FailoverConfig.Builder client) {
    this.client = client;
  }

  void preset(Preset chosen) {
    presets.add(chosen);
    client.preset(chosen);
    if (monitor != null) {
      monitor.preset(chosen);
    }
  }

  void election(ElectionMode chosen) {
    monitor("election").election(chosen);
    election = chosen;
  }

  /**
   * @param setting whose value goes there
   */
  LoginDraft monitorLogin(String setting) {
    monitor(setting);
    return login;
  }

  void unreachableAfter(Duration time) {
    monitor("unreachableAfter").unreachableAfter(time);
    needsNodeElection = true;
  }

  void hungAfter(Duration time) {
    monitor("hungAfter").hungAfter(time);
    needsNodeElection = true;
  }

  void mayLead(boolean mayLead) {
    monitor("mayLead").mayLead(mayLead);
    needsNodeElection |= !mayLead;
  }

  MonitorConfig.Builder sentinelPort(String setting) {
    needsNodeElection = true;
    return monitor(setting);
  }

  void voters(NodeAddress... voters) {
    monitor("monitors").voters(voters);
    votersSet = true;
  }

  /**
   * @param setting whose value goes there
   */
  MonitorConfig.Builder monitor(String setting) {
    if (monitor == null) {
      monitor = MonitorConfig.builder();
      monitorNeeds = setting;
      presets.forEach(monitor::preset);
    }
    return monitor;
  }

  /**
   * @param setting whose value goes there
   */
  ListenerConfig.Builder listener(String setting) {
    monitor(setting);
    if (listener == null) {
      listener = ListenerConfig.builder();
    }
    return listener;
  }

  /**
   * @param setting whose value goes there
   */
  ListenerTlsDraft listenerTls(String setting) {
    listener(setting);
    return listenerTls;
  }

  /**
   * @param setting whose value goes there
   */
  StoresDraft voterTls(String setting) {
    monitor(setting);
    return voterTls;
  }

  void pubSubBuffer(String setting, UnaryOperator<PubSubBuffer> change) {
    pubSubBuffer = change.apply(pubSubBuffer);
    listener(setting).pubSubBuffer(pubSubBuffer);
  }

  ReadFrom readFrom(ReadFrom given) {
    Needs.check("zones", zones, "zone", zone);
    Needs.check("zone", zone, "zones", zones);
    if (zone == null) {
      return given;
    }
    if (NEAR.matcher(given.toString()).find()) {
      throw new IllegalArgumentException(
          "zone must not be combined with another locality preference, but readFrom is " + given);
    }
    return given.inZone(zone, zones);
  }

  RetryPolicy retry(RetryPolicy given) {
    RetryPolicy policy = given;
    if (initialBackoff != null || maxBackoff != null) {
      Duration first = initialBackoff == null ? given.initialBackoff() : initialBackoff;
      Duration longest = maxBackoff == null ? given.maxBackoff() : maxBackoff;
      if (longest.compareTo(first) < 0) {
        throw new IllegalArgumentException(
            "retry.maxBackoff must be at least retry.initialBackoff ("
                + first.toMillis()
                + " ms), was "
                + longest.toMillis()
                + " ms");
      }
      policy = new RetryPolicy(given.maxAttempts(), first, longest, given.repeats());
    }
    for (UnaryOperator<RetryPolicy> change : retry) {
      policy = change.apply(policy);
    }
    return policy;
  }

  boolean isStandard() {
    return presets.contains(Preset.STANDARD) || presets.contains(Preset.RECOMMENDED);
  }

  private ElectionMode electionMode(boolean hasOtherMode) {
    if (election != null) {
      return election;
    }
    boolean hasMode = hasOtherMode || votersSet || staticNodes || !sentinels.isEmpty();
    return isStandard() && !hasMode ? ElectionMode.NODES : ElectionMode.VOTERS;
  }

  Optional<MonitorConfig> buildMonitor(boolean hasOtherMode) {
    ElectionMode mode = electionMode(hasOtherMode);
    if (monitor != null) {
      return Optional.of(buildMonitor(mode));
    }
    if (mode != ElectionMode.NODES) {
      return Optional.empty();
    }
    // The draft keeps no monitor, because its builder may get another mode after this build.
    MonitorConfig.Builder ofPresets = MonitorConfig.builder();
    presets.forEach(ofPresets::preset);
    return Optional.of(ofPresets.build());
  }

  private MonitorConfig buildMonitor(ElectionMode mode) {
    // Do not ask for monitors if MonitorConfig would reject them.
    if (!votersSet && !needsNodeElection && mode != ElectionMode.NODES) {
      boolean forVoters =
          monitorNeeds.matches("election|listen.*|stateDirectory|quorum|voterTls.*");
      throw new IllegalArgumentException(
          "monitors must be set when "
              + monitorNeeds
              + " is set"
              + (forVoters ? "" : ", unless election is nodes"));
    }
    Needs.check("monitorPassword", login.monitorPassword, "monitorUser", login.monitorUser);
    if (login.monitorPassword != null) {
      monitor.credentials(login.monitorUser, login.monitorPassword);
    }
    voterTls.check();
    if (voterTls.isSet()) {
      monitor.voterTls(voterTls.context());
    }
    if (listener != null) {
      listenerTls.build().ifPresent(listener::tls);
      monitor.listener(listener.build());
    }
    if (mode == ElectionMode.VOTERS) {
      monitor.election(mode); // Its preset would select node election beside the other mode.
    }
    return monitor.build();
  }
}
