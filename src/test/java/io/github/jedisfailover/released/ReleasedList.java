package io.github.jedisfailover.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** A committed list of facts that users rely on, one per line. Lines are only ever added. */
final class ReleasedList {
  private static final Path DIRECTORY = Path.of("src/test/resources/released");
  private static final String ADD = "mvn test -Dtest='Released*' -Dreleased.add=true";

  private final Path file;
  private final Set<String> released;

  private ReleasedList(Path file, Set<String> released) {
    this.file = file;
    this.released = released;
  }

  /** The file must exist, because a regenerated list would hide removed names. */
  static ReleasedList of(String name) {
    Path file = DIRECTORY.resolve(name + ".txt");
    try {
      return new ReleasedList(file, new TreeSet<>(Files.readAllLines(file)));
    } catch (IOException e) {
      throw new UncheckedIOException("the list of what is released must be there: " + file, e);
    }
  }

  Set<String> lines() {
    return released;
  }

  /** Fails if a released fact no longer holds, or if a new fact is not listed yet. */
  void check(Facts facts) {
    Set<String> gone = new TreeSet<>(released);
    gone.removeIf(facts::hold);
    if (!gone.isEmpty()) {
      throw new AssertionError(
          "Released, and not so any more: "
              + joined(gone)
              + "\nSomebody's program or file relies on it: bring it back, beside what is new. Take"
              + " a line out of "
              + file
              + " by hand, and only if the changelog gives the upgrade step.");
    }
    Set<String> added = new TreeSet<>(facts.listed());
    added.removeAll(released);
    Set<String> demanding = facts.demanded(added, released);
    if (!demanding.isEmpty()) {
      throw new AssertionError(
          "Breaks what users have written already: "
              + joined(demanding)
              + "\nWhat it belongs to is released, so it has to be optional: a default method, a"
              + " default value.");
    }
    if (Boolean.getBoolean("released.add")) {
      add(added);
    } else if (!added.isEmpty()) {
      throw new AssertionError(
          "New, and not in the list of what is kept from its release on: "
              + joined(added)
              + "\nIf users should have it, add it to "
              + file
              + ": "
              + ADD);
    }
  }

  private static String joined(Set<String> facts) {
    return String.join("\n  ", facts);
  }

  private void add(Set<String> added) {
    Set<String> all = new TreeSet<>(released);
    all.addAll(added);
    try {
      Files.write(file, all);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
