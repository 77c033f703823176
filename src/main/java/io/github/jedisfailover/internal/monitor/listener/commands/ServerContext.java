package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import io.github.jedisfailover.internal.monitor.listener.clients.AccessControl;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientDirectory;
import io.github.jedisfailover.internal.monitor.listener.clients.ServerFacts;
import java.util.List;
import java.util.Optional;

/** What commands read; asked for only by the commands that need it. */
public interface ServerContext {
  CoreView view();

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
