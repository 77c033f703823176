package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.identity.AddressChoice;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import redis.clients.jedis.JedisClientConfig;

/**
 * The master groups of one monitor: how their nodes are reached, who hears of them, and the
 * searches for their masters. Thread-safe.
 */
final class WatchedGroups implements AutoCloseable {
  private final Map<String, Group> groups = new ConcurrentHashMap<>();
  private final Map<String, SeedScan> searches = new ConcurrentHashMap<>();
  private final Map<String, SeedNames> seeds = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private record Group(
      FailoverConfig config, LoginSource login, TopologyFeed feed, SwitchoverNotice notice) {}

  /** Returns {@code false} if the name is taken: the first group with it counts. */
  boolean add(FailoverConfig group, LoginSource login) {
    SwitchoverNotice notice = new SwitchoverNotice(MonotonicClock.SYSTEM);
    return groups.putIfAbsent(
            group.masterName(), new Group(group, login, new TopologyFeed(), notice))
        == null;
  }

  boolean contains(String masterName) {
    return groups.containsKey(masterName);
  }

  /** How the application connects to the nodes of a group that was added. */
  JedisClientConfig clientConfig(String masterName) {
    return groups.get(masterName).config().clientConfig();
  }

  LoginSource loginSource(String masterName) {
    return groups.get(masterName).login();
  }

  /** Looks for a master on a thread of its own; ends with {@link #close()}. */
  void search(String masterName, SeedScan scan, DaemonThreads threads) {
    searches.put(masterName, scan);
    if (closed) {
      scan.close(); // lost a race with closing
    }
    threads.startLasting("seeds-" + masterName, scan);
  }

  /** The seeds of a group that was added. */
  void named(String masterName, SeedNames names) {
    seeds.put(masterName, names);
  }

  /** Tells the seeds of each group which processes are its nodes. */
  void recorded(PersistentState state) {
    seeds.forEach(
        (name, names) ->
            state.group(name).ifPresent(group -> names.use(new AddressChoice(group, ""))));
  }

  /** Other seeds, from their next look-up on. */
  void nodes(String masterName, List<NodeAddress> nodes) {
    SeedNames names = seeds.get(masterName);
    if (names != null) {
      names.replace(nodes);
    }
  }

  Runnable subscribe(String masterName, Consumer<TopologySnapshot> sink) {
    Group group = groups.get(masterName);
    if (group == null) {
      throw new IllegalArgumentException("Master group " + masterName + " is not monitored");
    }
    return group.feed().subscribe(sink);
  }

  void publish(CoreAction.PublishTopology action) {
    Group group = groups.get(action.masterName());
    if (group != null) {
      group.feed().publish(action.snapshot(), action.process(), action.trouble(), action.avoided());
    }
  }

  void announce(CoreAction.AnnounceSwitchover action) {
    Group group = groups.get(action.masterName());
    if (group != null) {
      group.notice().announce(action.configEpoch());
    }
  }

  SwitchoverNotice switchoverNotice(String masterName) {
    Group group = groups.get(masterName);
    return group == null ? SwitchoverNotice.NONE : group.notice();
  }

  /** Which process of the newest snapshot's master may be used. */
  MasterProcess masterProcess(String masterName) {
    Group group = groups.get(masterName);
    return group == null ? MasterProcess.ANY : group.feed().process();
  }

  /** Why the master cannot be used, or why the one before was replaced; for people. */
  String trouble(String masterName) {
    Group group = groups.get(masterName);
    return group == null ? "" : group.feed().trouble();
  }

  Map<NodeAddress, AvoidReason> avoidedReplicas(String masterName) {
    Group group = groups.get(masterName);
    return group == null ? Map.of() : group.feed().avoided();
  }

  /** Ends the searches; subscribers just hear nothing more. */
  @Override
  public void close() {
    closed = true;
    searches.values().forEach(SeedScan::close);
  }
}
