package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state as one file that is replaced as a whole. */
final class FileVoteStore implements VoteStore {
  private static final Logger log = LoggerFactory.getLogger(FileVoteStore.class);
  private static final long MAX_BYTES = 16L * 1024 * 1024;
  private static final int TRIAL_BYTES = 4 * 1024;

  private final Path file;
  private final AtomicFile replaced;
  private final FileChannel lockChannel;
  private final Optional<StateOwnerFile> mark;

  /**
   * @param voter whose memory it is; empty if that is not known yet
   */
  FileVoteStore(Path directory, Optional<NodeAddress> voter) {
    this.file = directory.resolve("monitor.state");
    Path next = directory.resolve("monitor.state.tmp");
    this.replaced = new AtomicFile(file, () -> next, true);
    this.lockChannel = lock(directory);
    this.mark = voter.map(v -> new StateOwnerFile(directory, v));
  }

  /** Two monitors with one memory would vote twice under one identity. */
  private static FileChannel lock(Path directory) {
    FileChannel channel = null;
    try {
      Files.createDirectories(directory);
      channel =
          FileChannel.open(
              directory.resolve("monitor.lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE);
      FileLock lock = channel.tryLock();
      if (lock == null) {
        throw new OverlappingFileLockException();
      }
      return channel;
    } catch (OverlappingFileLockException e) {
      closeQuietly(channel);
      throw new IllegalStateException(
          "Cannot start the monitor: stateDirectory "
              + directory
              + " is in use by another monitor. Give each monitor its own directory.",
          e);
    } catch (IOException e) {
      closeQuietly(channel);
      throw new IllegalStateException(
          "Cannot start the monitor: stateDirectory "
              + directory
              + " cannot be used ("
              + e
              + "). Choose a directory that this process can create and write.",
          e);
    }
  }

  @Override
  public Optional<PersistentState> load() {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new IllegalStateException(
            "state file " + file + " is invalid: it is longer than " + MAX_BYTES + " bytes");
      }
      String text = Files.readString(file, StandardCharsets.UTF_8);
      return ownOnly(StateText.decode(text));
    } catch (IOException e) {
      throw new IllegalStateException("state file " + file + " cannot be read: " + e, e);
    } catch (StateText.BadStateException e) {
      throw new IllegalStateException(
          "state file "
              + file
              + ", "
              + e.getMessage()
              + ". Restore it, or delete it to start without saved state",
          e);
    }
  }

  /** With somebody else's memory goes somebody else's identity: this voter starts without both. */
  private Optional<PersistentState> ownOnly(PersistentState state) {
    Optional<String> other = mark.flatMap(m -> m.copiedFrom(state));
    if (other.isPresent()) {
      log.warn(
          "Ignoring {}, because it is a copy of the state of {}. This monitor takes a new"
              + " ID and cannot vote until it has reached the other monitors. Exclude"
              + " 'stateDirectory' from machine images and copies",
          file,
          other.get());
      return Optional.empty();
    }
    try {
      writeMark();
    } catch (IOException e) {
      log.debug("Cannot record the owner of {} until the next save: {}", file, e.toString());
    }
    return Optional.of(state);
  }

  /** The mark comes last: a crash in between costs the memory, and never makes a copy our own. */
  @Override
  public void save(PersistentState state) throws IOException {
    try {
      replaced.write(StateText.encode(state).getBytes(StandardCharsets.UTF_8));
      writeMark();
    } catch (IOException e) {
      throw new IOException("state file " + file + ": " + e.getMessage(), e);
    }
  }

  private void writeMark() throws IOException {
    if (mark.isPresent()) {
      mark.get().write();
    }
  }

  @Override
  public void tryOut() throws IOException {
    Path trial = file.resolveSibling("monitor.trial");
    try {
      Files.write(trial, new byte[TRIAL_BYTES]);
    } catch (IOException e) {
      throw new IOException("stateDirectory " + trial.getParent() + " cannot be written: " + e, e);
    } finally {
      Files.deleteIfExists(trial);
    }
  }

  @Override
  public void close() {
    closeQuietly(lockChannel);
  }

  private static void closeQuietly(FileChannel channel) {
    if (channel != null) {
      try {
        channel.close();
      } catch (IOException e) {
        log.debug("closing the lock: {}", e.getMessage());
      }
    }
  }
}
