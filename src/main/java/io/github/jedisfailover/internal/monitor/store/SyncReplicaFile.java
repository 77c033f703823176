package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the replicas that may have acknowledged writes, in a file beside the votes, whose own
 * format has no room for them. The file exists only with {@code copies}. Other monitors rely on it
 * as on a vote, so an agreement that cannot be stored is not sent.
 */
@NullMarked
final class SyncReplicaFile implements VoteStore {
  private static final String HEADER = "# jedis-failover copies 1";
  private final VoteStore votes;
  private final Path file;
  private final AtomicFile writer;
  private String written = HEADER + "\n";

  SyncReplicaFile(VoteStore votes, Path file) {
    this.votes = votes;
    this.file = file;
    Path next = file.resolveSibling(file.getFileName() + ".tmp");
    this.writer = new AtomicFile(file, () -> next, true);
  }

  /**
   * @throws IllegalStateException if the file exists and cannot be read, because replicas would be
   *     missing
   */
  @Override
  public Optional<PersistentState> load() {
    Optional<PersistentState> state = votes.load();
    if (state.isEmpty() || Files.notExists(file)) {
      return state;
    }
    try {
      List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
      if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
        throw new IOException("line 1: expected '" + HEADER + "'");
      }
      written = String.join("\n", lines) + "\n";
      return state.map(
          s -> s.withGroups(s.groups().stream().map(g -> withAttached(g, lines)).toList()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalStateException(
          "state file "
              + file
              + " cannot be read: "
              + e.getMessage()
              + ". Restore it, or delete the whole directory to start without saved state",
          e);
    }
  }

  private static PersistentState.Group withAttached(
      PersistentState.Group group, List<String> lines) {
    List<NodeAddress> attached = new ArrayList<>();
    String prefix = prefix(group);
    for (String line : lines) {
      if (line.startsWith(prefix)) {
        String[] fields = line.substring(prefix.length()).split(" ");
        if (fields.length != 2) {
          throw new IllegalArgumentException("expected host and port in '" + line + "'");
        }
        attached.add(new NodeAddress(fields[0], Integer.parseInt(fields[1])));
      }
    }
    return group.withAttached(attached);
  }

  private static String prefix(PersistentState.Group group) {
    return group.name() + " " + group.configEpoch() + " ";
  }

  /**
   * Saves the replicas first, because a vote for a later leader must not be stored without them.
   */
  @Override
  public void save(PersistentState state) throws IOException {
    StringBuilder lines = new StringBuilder(HEADER).append('\n');
    for (PersistentState.Group group : state.groups()) {
      for (NodeAddress a : group.attached()) {
        lines.append(prefix(group)).append(a.host()).append(' ').append(a.port()).append('\n');
      }
    }
    String text = lines.toString();
    if (!text.equals(written)) {
      try {
        writer.write(text.getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new IOException("state file " + file + ": " + e.getMessage(), e);
      }
      written = text;
    }
    votes.save(state);
  }

  @Override
  public void tryOut() throws IOException {
    votes.tryOut();
  }

  @Override
  public void close() {
    votes.close();
  }
}
