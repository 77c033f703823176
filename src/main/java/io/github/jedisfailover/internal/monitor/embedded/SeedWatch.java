package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Looks the seeds' names up as long as the monitor lives, and tells the core where they lead now.
 * On a thread of its own, since a name server may be slow. Java itself remembers an address for a
 * while, 30 s by default.
 */
@NullMarked
final class SeedWatch implements Runnable {
  private static final long PERIOD_MILLIS = 1_000;

  private final Consumer<CoreInput> core;
  private final Map<String, SeedNames> groups = new ConcurrentHashMap<>();
  private final Map<String, CoreInput.Seeds> told = new ConcurrentHashMap<>();
  private final Map<String, String> toldNames = new ConcurrentHashMap<>();

  SeedWatch(Consumer<CoreInput> core) {
    this.core = core;
  }

  /** From now on; the core knows the group already. */
  void add(String masterName, SeedNames names) {
    groups.put(masterName, names);
  }

  @Override
  public void run() {
    do {
      groups.forEach(this::look);
    } while (DaemonThreads.pause(PERIOD_MILLIS));
  }

  void look(String masterName, SeedNames names) {
    CoreInput.Seeds seeds = new CoreInput.Seeds(masterName, names.lookUp(), names.resolved());
    tellNames(names);
    if (!seeds.equals(told.put(masterName, seeds))) {
      core.accept(seeds);
    }
  }

  /** What was found last; before a node is named by its address and not by its name. */
  void tellNames(SeedNames names) {
    names
        .found()
        .forEach(
            (host, ip) -> {
              if (!ip.equals(toldNames.put(host, ip))) {
                core.accept(new CoreInput.HostResolved(host, ip));
              }
            });
  }
}
