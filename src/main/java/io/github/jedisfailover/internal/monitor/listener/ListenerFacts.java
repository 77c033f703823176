package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import io.github.jedisfailover.internal.monitor.listener.commands.ServedNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What a monitor can tell its clients of the process around it. */
public interface ListenerFacts {
  /** Of a monitor inside an application. */
  static ListenerFacts ofApplication(
      Supplier<Optional<String>> diskTrouble, Predicate<String> groups) {
    return new ListenerFacts() {
      @Override
      public boolean expects(String group) {
        return groups.test(group);
      }

      @Override
      public List<PendingScript> scripts() {
        return List.of();
      }

      @Override
      public Optional<String> diskTrouble() {
        return diskTrouble.get();
      }

      @Override
      public Path directory() {
        return Path.of("");
      }

      @Override
      public boolean resolves(String name) {
        return false;
      }

      @Override
      public boolean end() {
        return false;
      }
    };
  }

  List<PendingScript> scripts();

  /** Whether this group is configured, even if its master has not been found yet. */
  default boolean expects(String group) {
    return false;
  }

  /** What clients call the commands. */
  default ServedNames names() {
    return ServedNames.OWN;
  }

  /** Why this monitor cannot store its votes, and so gives none; empty if it can. */
  default Optional<String> diskTrouble() {
    return Optional.empty();
  }

  /** What relative paths of clients start from. */
  Path directory();

  /** Whether names are allowed and this one has an address; the core knows it from now on. */
  boolean resolves(String name);

  /** SHUTDOWN; {@code false} if a client may not end what this runs in. */
  boolean end();
}
