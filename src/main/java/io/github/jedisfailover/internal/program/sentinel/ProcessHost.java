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
 * Connects the monitor to the standalone process: it stores the state, writes the log, runs scripts
 * and simulates crashes. It also keeps the current settings, which can change at run time, for new
 * connections.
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
  private volatile Optional<String> storeFailure = Optional.empty();

  /**
   * @param password the password that this process requires of its clients; empty if there is none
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

  /** The credentials for the nodes of this group. */
  private Login login(String master) {
    MasterSettings settings = masters.get(master);
    return settings == null ? Login.NONE : settings.login();
  }

  /**
   * The command's name after the group's {@code rename-command} settings. Sentinel uses the same
   * names for its peers. Without a known group, the original name is used if any group still uses
   * it.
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

  /**
   * As in Sentinel, peers get {@code sentinel-pass} if it is set, or else this process' password.
   */
  private Login peerLogin() {
    Login configured = global.login();
    return configured.password().isEmpty() ? new Login("", password) : configured;
  }

  /** A link to a peer serves all groups, so it uses the shortest of their times. */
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
      storeFailure = Optional.empty();
    } catch (IOException e) {
      storeFailure = Optional.of(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /** Why the last state could not be stored; empty if it was. */
  Optional<String> diskTrouble() {
    return storeFailure;
  }

  /** Logs the event in Sentinel's format. */
  @Override
  public void report(CoreAction.Report report) {
    process.log(report.level(), report.name() + " " + report.payload());
  }

  @Override
  public void note(CoreAction.Note note) {
    process.log(note.level(), note.line(""));
  }

  /** Does nothing, because a standalone process has no client in its JVM. */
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
