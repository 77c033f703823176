package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import io.github.jedisfailover.internal.monitor.listener.clients.AccessControl;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientDirectory;
import io.github.jedisfailover.internal.monitor.listener.clients.ServerFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;

/** What commands read; asked for only by the commands that need it. */
public interface ServerContext {
  /** What a command takes from a view. It determines what a Sentinel port checks first. */
  enum Purpose {
    /** Nothing that depends on the master's state. */
    LISTING,
    /** The master's address, without its flags. */
    ADDRESS,
    /** The master's state. */
    STATE,
    /** Whether a failover is possible. */
    QUORUM
  }

  CoreView view();

  default CoreView view(Purpose purpose) {
    return view();
  }

  /** Whether this group is configured, but may not have been found yet. */
  default boolean expects(String group) {
    return false;
  }

  /** Whether the first search for the group is still running. */
  default boolean isStarting() {
    return false;
  }

  /** The master that another Sentinel port has confirmed since the request arrived. */
  default Optional<NodeAddress> masterOfPeers() {
    return Optional.empty();
  }

  /** Why the view of a read-only port has no group. */
  default String whyNoGroup() {
    return "";
  }

  ServerFacts facts();

  ClientDirectory clients();

  AccessControl access();

  /** What clients call the commands. */
  default ServedNames names() {
    return ServedNames.OWN;
  }

  /** Scripts that run or wait. */
  default List<PendingScript> scripts() {
    return List.of();
  }

  /** Why this monitor cannot store its votes, and so gives none; empty if it can. */
  default Optional<String> diskTrouble() {
    return Optional.empty();
  }

  /** Whether a file with this path exists and may be executed. */
  default boolean isExecutable(String path) {
    return false;
  }

  /**
   * Whether a master may be given by this host: an IP address, or a name that could be resolved if
   * names are allowed. What was resolved is told to the core before this returns.
   */
  default boolean isHost(String host) {
    return IpText.isIp(host);
  }
}
