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
 * Whose state a directory holds. Machine images, volume snapshots and {@code cp -r} give several
 * voters one memory and one identity, and each of them would be elected by the votes of the others.
 *
 * <p>A file of its own beside the state, which older versions leave alone. It names the voter as
 * {@code listen} does, so a host name stays the same when its IP address changes.
 */
@NullMarked
final class StateOwnerFile {
  private static final Logger log = LoggerFactory.getLogger(StateOwnerFile.class);

  private final Path file;
  private final AtomicFile replaced;
  private final NodeAddress voter;
  private boolean written;

  /**
   * @param voter who uses the directory now
   */
  StateOwnerFile(Path directory, NodeAddress voter) {
    this.file = directory.resolve("monitor.voter");
    Path next = directory.resolve("monitor.voter.tmp");
    this.replaced = new AtomicFile(file, () -> next, true);
    this.voter = voter;
  }

  /**
   * Whom this state was copied from, in words; empty if it is this voter's own, or was stored by a
   * version that did not mark it and may be.
   */
  Optional<String> copiedFrom(PersistentState state) {
    Optional<NodeAddress> owner = read();
    written = owner.filter(voter::equals).isPresent();
    if (owner.isPresent() && !written) {
      return owner.map(other -> "monitor " + other);
    }
    // A voter knows all the others, and never itself, as a peer.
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

  /** Once the state beside it is this voter's own; does nothing if it says so already. */
  void write() throws IOException {
    if (!written) {
      replaced.write((voter + "\n").getBytes(StandardCharsets.UTF_8));
      written = true;
    }
  }
}
