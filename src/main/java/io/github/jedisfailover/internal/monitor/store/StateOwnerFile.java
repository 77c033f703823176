package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which monitor owns a state directory. Machine images, volume snapshots and {@code cp -r}
 * give several monitors the same state and ID, and a vote for one of them would then count for all.
 *
 * <p>The owner is stored in a separate file, which older versions ignore. It is the address as
 * written in {@code listen}, so a host name remains valid when its IP address changes.
 */
@NullMarked
final class StateOwnerFile {
  private static final Logger log = LoggerFactory.getLogger(StateOwnerFile.class);

  private final Path file;
  private final AtomicFile writer;
  private final NodeAddress voter;
  private boolean written;

  /**
   * @param voter the monitor that uses the directory now
   */
  StateOwnerFile(Path directory, NodeAddress voter) {
    this.file = directory.resolve("monitor.voter");
    Path next = directory.resolve("monitor.voter.tmp");
    this.writer = new AtomicFile(file, () -> next, true);
    this.voter = voter;
  }

  /**
   * Describes the monitor from which this state was copied. It is empty if the state is this
   * monitor's own, or if an older version stored it and nothing shows that it is a copy.
   */
  Optional<String> copiedFrom(PersistentState state) {
    Optional<NodeAddress> owner = read();
    written = owner.filter(voter::equals).isPresent();
    if (owner.isPresent() && !written) {
      return owner.map(other -> "monitor " + other);
    }
    // A monitor lists all other monitors as peers, but never itself.
    boolean peerOfItself =
        state.groups().stream()
            .flatMap(g -> g.peers().stream())
            .anyMatch(peer -> peer.address().equals(voter));
    return peerOfItself ? Optional.of("another monitor") : Optional.empty();
  }

  private Optional<NodeAddress> read() {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(NodeAddress.parse(Files.readString(file, StandardCharsets.UTF_8).strip()));
    } catch (IOException | IllegalArgumentException e) {
      log.warn(
          "Cannot read the owner of the state from {}: {}. The monitor uses the state and"
              + " rewrites this file",
          file,
          e.toString());
      return Optional.empty();
    }
  }

  /**
   * Marks the directory as this monitor's, unless it is marked already. The state in it must be
   * this monitor's own by then.
   */
  void write() throws IOException {
    if (!written) {
      writer.write((voter + "\n").getBytes(StandardCharsets.UTF_8));
      written = true;
    }
  }
}
