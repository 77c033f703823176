package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The state of a voter that certainly never gave a vote. A voter without state cannot know that of
 * itself, and waits; who makes all voters of a group anew does know.
 */
public final class FirstState {
  private FirstState() {}

  public static PersistentState make() {
    return new PersistentState(Entropy.id(), 0, List.of());
  }

  /**
   * Stores it for a voter that has never run.
   *
   * @param directory without a state
   * @throws IllegalStateException if the directory cannot be used or has a state
   */
  public static void store(Path directory) {
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      if (store.load().isPresent()) {
        throw new IllegalStateException(
            "stateDirectory " + directory + " already contains a state file");
      }
      store.save(make());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
