package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps identity, epochs and votes over a restart. */
public interface VoteStore extends AutoCloseable {
  /**
   * What the last run stored; empty if there was none.
   *
   * @throws IllegalStateException naming file and line if there is something else
   */
  Optional<PersistentState> load();

  /** Returns when the state survives a power loss. */
  void save(PersistentState state) throws IOException;

  /**
   * Stores something and removes it again; on any thread.
   *
   * @throws IOException naming the place, if a state could not be stored either
   */
  default void tryOut() throws IOException {}

  @Override
  void close();

  /** Forgets everything with the process. */
  static VoteStore inMemory() {
    return new VoteStore() {
      @Override
      public Optional<PersistentState> load() {
        return Optional.empty();
      }

      @Override
      public void save(PersistentState state) {
        // the core holds the state already
      }

      @Override
      public void close() {
        // holds nothing
      }
    };
  }

  /**
   * A file in the directory, which is created if missing and locked until closed.
   *
   * @throws IllegalStateException if the directory is in use or cannot be written
   */
  static VoteStore inDirectory(Path directory) {
    return withProcesses(new FileVoteStore(directory, Optional.empty()), directory);
  }

  /**
   * The same for a voter that runs: the state of another voter, copied here, is not loaded.
   *
   * @param voter its address as it is configured
   * @throws IllegalStateException if the directory is in use or cannot be written
   */
  static VoteStore inDirectory(Path directory, NodeAddress voter) {
    return withProcesses(new FileVoteStore(directory, Optional.of(voter)), directory);
  }

  private static VoteStore withProcesses(VoteStore votes, Path directory) {
    VoteStore nodes = new RunIdFile(votes, directory.resolve("monitor.nodes"));
    return new SyncReplicaFile(nodes, directory.resolve("monitor.copies"));
  }
}
