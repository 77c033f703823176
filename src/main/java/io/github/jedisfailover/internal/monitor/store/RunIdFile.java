package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.wire.NodeLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Stores {@link PersistentState.Nodes} in a file beside the votes, whose own format has no room for
 * it. A line counts only in the configuration epoch that it was written in. Missing or damaged
 * lines are skipped, and the monitor learns their content again.
 */
@NullMarked
public final class RunIdFile implements VoteStore {
  private static final Log log = Log.of(RunIdFile.class);
  private static final String HEADER = "# jedis-failover processes 1";
  private static final long MAX_BYTES = 16L * 1024 * 1024;

  private final VoteStore votes;
  private final Path file;
  private final AtomicFile writer;
  private String written = "";
  private boolean failing;

  public RunIdFile(VoteStore votes, Path file) {
    this.votes = votes;
    this.file = file;
    Path next = file.resolveSibling(file.getFileName() + ".tmp");
    this.writer = new AtomicFile(file, () -> next, true);
  }

  @Override
  public Optional<PersistentState> load() {
    Optional<PersistentState> state = votes.load();
    return state.map(s -> s.withGroups(withNodes(s.groups(), read())));
  }

  private List<String> read() {
    try {
      if (Files.exists(file) && Files.size(file) <= MAX_BYTES) {
        return Files.readAllLines(file, StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      log.warn(
          "Cannot read {}: {}. The monitor starts without its saved information about the nodes",
          file,
          e.toString());
    }
    return List.of();
  }

  private static List<PersistentState.Group> withNodes(
      List<PersistentState.Group> groups, List<String> lines) {
    if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
      return groups;
    }
    return groups.stream()
        .map(
            group -> {
              String prefix = prefix(group);
              List<String> own =
                  lines.stream()
                      .filter(line -> line.startsWith(prefix))
                      .map(line -> line.substring(prefix.length()))
                      .toList();
              return group.with(NodeLines.decode(group.master(), own));
            })
        .toList();
  }

  private static String prefix(PersistentState.Group group) {
    return group.name() + " " + group.configEpoch() + " ";
  }

  /** Saves the votes first, because a reply to another monitor waits for them. */
  @Override
  public void save(PersistentState state) throws IOException {
    votes.save(state);
    String text = text(state);
    if (text.equals(written)) {
      return;
    }
    try {
      writer.write(text.getBytes(StandardCharsets.UTF_8));
      written = text;
      failing = false;
    } catch (IOException e) {
      if (failing) {
        return; // The failure is already logged.
      }
      failing = true;
      log.warn(
          "Cannot write {}: {}. After a restart the monitor will lack its information"
              + " about the nodes",
          file,
          e.toString());
    }
  }

  private static String text(PersistentState state) {
    StringBuilder text = new StringBuilder(HEADER).append('\n');
    for (PersistentState.Group group : state.groups()) {
      for (String line : NodeLines.encode(group.master(), group.nodes())) {
        text.append(prefix(group)).append(line).append('\n');
      }
    }
    return text.toString();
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
