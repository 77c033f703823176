package io.github.jedisfailover.internal.program.sentinel;

import io.github.jedisfailover.internal.base.connection.LinkOutlet;
import io.github.jedisfailover.internal.monitor.MonitorHost;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Login;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.link.LinkAccess;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.internal.program.sentinel.script.ScriptRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The process as the host of its monitor: it runs scripts, its settings change while it runs, and
 * it can be told to crash. Keeps the settings for whoever connects.
 */
@NullMarked
final class ProcessHost implements MonitorHost {
  private final SentinelHost process;
  private final String myId;
  private final String password;
  private final LinkOutlet outlet;
  private final VoteStore store;
  private final ScriptRunner scripts;
  private final HostLookups lookups;
  private final Map<String, MasterSettings> masters = new ConcurrentHashMap<>();
  private volatile GlobalSettings global = GlobalSettings.DEFAULT;
  private volatile Optional<String> refused = Optional.empty();

  /**
   * @param password what clients of this process need; empty if they need none
   */
  ProcessHost(
      SentinelHost process,
      String myId,
      String password,
      LinkOutlet outlet,
      VoteStore store,
      ScriptRunner scripts,
      HostLookups lookups) {
    this.process = process;
    this.myId = myId;
    this.password = password;
    this.outlet = outlet;
    this.store = store;
    this.scripts = scripts;
    this.lookups = lookups;
  }

  @Override
  public String myId() {
    return myId;
  }

  GlobalSettings global() {
    return global;
  }

  /** Of the nodes of this master. */
  private Login login(String master) {
    MasterSettings settings = masters.get(master);
    return settings == null ? Login.NONE : settings.login();
  }

  /**
   * As the nodes of this master call a command; Sentinel says the same names to its peers. Where no
   * group is named, the command keeps its own name as long as one group knows it by that.
   */
  private String commandName(String command, String master) {
    MasterSettings settings = masters.get(master);
    if (settings != null) {
      return settings.commandName(command);
    }
    List<String> names = masters.values().stream().map(m -> m.commandName(command)).toList();
    return names.isEmpty() || names.contains(command)
        ? command
        : names.stream().sorted().findFirst().orElseThrow();
  }

  @Override
  public LinkAccess access(Target target) {
    return target instanceof Target.Redis node
        ? LinkAccess.ofSentinel(
            () -> login(node.master()),
            (command, any) -> commandName(command, node.master()),
            outlet)
        : LinkAccess.ofSentinel(this::peerLogin, this::commandName, outlet);
  }

  /** As Sentinel: what peers ask for is set, or else the same as what we ask for ourselves. */
  private Login peerLogin() {
    Login set = global.login();
    return set.password().isEmpty() ? new Login("", password) : set;
  }

  /** Of a peer, which serves all masters: the shortest of theirs. */
  @Override
  public long downAfterMillis(Target target) {
    MasterSettings settings =
        target instanceof Target.Redis node ? masters.get(node.master()) : null;
    return settings != null
        ? settings.downAfterMillis()
        : masters.values().stream().mapToLong(MasterSettings::downAfterMillis).min().orElse(1_000);
  }

  @Override
  public void store(PersistentState state) throws IOException {
    try {
      store.save(state);
      refused = Optional.empty();
    } catch (IOException e) {
      refused = Optional.of(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /** Why the last state could not be stored; empty if it was. */
  Optional<String> diskTrouble() {
    return refused;
  }

  /** As a line of Sentinel's log. */
  @Override
  public void report(CoreAction.Report report) {
    process.log(report.level(), report.name() + " " + report.payload());
  }

  @Override
  public void note(CoreAction.Note note) {
    process.log(note.level(), note.text());
  }

  /** A process has no clients that follow it from inside. */
  @Override
  public void publish(CoreAction.PublishTopology topology) {}

  @Override
  public void carryOut(CoreAction action) {
    if (action instanceof CoreAction.UseSettings use) {
      masters.put(use.settings().name(), use.settings());
    } else if (action instanceof CoreAction.UseGlobals use) {
      global = use.global();
      process.showFrom(global.logLevel());
      scripts.times(
          use.periods().get(Period.SCRIPT_MAX_RUNTIME),
          use.periods().get(Period.SCRIPT_RETRY_DELAY));
    } else if (action instanceof CoreAction.Resolve resolve) {
      lookups.ask(resolve.host());
    } else if (action instanceof CoreAction.RunScript run) {
      List<String> command = new ArrayList<>(List.of(run.path()));
      command.addAll(run.arguments());
      scripts.schedule(command);
    } else if (action instanceof CoreAction.Crash crash) {
      process.crash(crash.status());
    }
  }
}
