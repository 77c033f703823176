package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Resolves the host names of the seeds periodically, and reports changes to the core. It has its
 * own thread, because a DNS server may be slow. The JVM caches addresses, by default for 30 s.
 */
@NullMarked
final class SeedWatch implements Runnable {
  private static final long PERIOD_MILLIS = 1_000;

  private final Consumer<CoreInput> core;
  private final Map<String, SeedNames> groups = new ConcurrentHashMap<>();
  private final Map<SeedNames, AddressSearch> searches = new ConcurrentHashMap<>();
  private final Map<String, CoreInput.Seeds> reportedSeeds = new ConcurrentHashMap<>();
  private final Map<String, String> reportedAddresses = new ConcurrentHashMap<>();

  SeedWatch(Consumer<CoreInput> core) {
    this.core = core;
  }

  /** Starts resolving a group's seeds. The core must already know the group. */
  void add(String masterName, SeedNames names) {
    groups.put(masterName, names);
  }

  /** Repeats this search after each lookup. */
  void add(AddressSearch search) {
    searches.put(search.names(), search);
  }

  /** Aborts the searches. */
  void close() {
    searches.values().forEach(AddressSearch::close);
  }

  /** Makes the next lookup report its results even if they are unchanged. */
  void reportAgain() {
    reportedSeeds.clear();
    reportedAddresses.clear();
  }

  @Override
  public void run() {
    reportAgain(); // A failure may have lost a report.
    do {
      groups.forEach(this::resolve);
    } while (DaemonThreads.pause(PERIOD_MILLIS));
  }

  void resolve(String masterName, SeedNames names) {
    List<NodeAddress> addresses = names.lookUp();
    AddressSearch search = searches.get(names);
    if (search != null && search.start()) {
      addresses = names.lookUp();
    }
    CoreInput.Seeds seeds = new CoreInput.Seeds(masterName, addresses, names.resolved());
    reportResolved(names);
    if (!seeds.equals(reportedSeeds.put(masterName, seeds))) {
      core.accept(seeds);
    }
  }

  /**
   * Reports the latest address of each host name. The core needs it before a node is referred to by
   * its IP address.
   */
  void reportResolved(SeedNames names) {
    names
        .found()
        .forEach(
            (host, ip) -> {
              if (!ip.equals(reportedAddresses.put(host, ip))) {
                core.accept(new CoreInput.HostResolved(host, ip));
              }
            });
  }
}
