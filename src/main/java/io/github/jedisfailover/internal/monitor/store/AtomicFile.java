package io.github.jedisfailover.internal.monitor.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the content of a file atomically. A reader finds either the old or the new bytes, even
 * after a power loss. Not thread-safe.
 *
 * <p>A file cannot be replaced if it is a mount point, as in many containers, or if its directory
 * is not writable. It is then written in place, and a power loss during that write may leave a
 * mixture.
 *
 * @param temporary creates the new file in the same directory, because a rename is atomic only
 *     within one file system
 * @param allowsUnreadableDirectory whether a write succeeds although the directory cannot be opened
 *     and flushed
 */
@NullMarked
record AtomicFile(Path file, TemporaryFile temporary, boolean allowsUnreadableDirectory) {
  interface TemporaryFile {
    Path create() throws IOException;
  }

  private enum Step {
    CREATE("create a file beside it"),
    OPEN("open the new file"),
    WRITE("write the new file"),
    FLUSH("flush the new file"),
    RENAME("rename the new file over it"),
    FLUSH_DIRECTORY("flush its directory");

    private final String text;

    Step(String text) {
      this.text = text;
    }

    /**
     * Whether a failure of this step means that the file cannot be replaced, but may still be
     * writable.
     */
    private boolean replaces() {
      return this == CREATE || this == OPEN || this == RENAME;
    }
  }

  /**
   * Returns when the new bytes survive a power loss.
   *
   * @throws IOException naming the step that failed; the file has the old bytes then, unless it was
   *     the last step, the flush of the directory
   */
  void write(byte[] bytes) throws IOException {
    Step step = Step.CREATE;
    Path next = null;
    try {
      next = temporary.create();
      step = Step.OPEN;
      try (FileChannel out =
          FileChannel.open(
              next,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE)) {
        step = Step.WRITE;
        fill(out, bytes);
        step = Step.FLUSH;
        out.force(true);
      }
      step = Step.RENAME;
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      step = Step.FLUSH_DIRECTORY;
      flushDirectory();
    } catch (IOException e) {
      remove(next);
      String why = "could not " + step.text + ": " + e;
      if (!step.replaces() || !Files.exists(file)) {
        throw new IOException(why, e);
      }
      writeInPlace(bytes, why);
    }
  }

  private void writeInPlace(byte[] bytes, String why) throws IOException {
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      reserveSpace(out, bytes.length);
      out.position(0);
      fill(out, bytes);
      out.truncate(bytes.length);
      out.force(true);
    } catch (IOException e) {
      throw new IOException(why + ", nor write it in place: " + e, e);
    }
  }

  /** Extends the file before anything is overwritten, so that a full disk leaves the old bytes. */
  private static void reserveSpace(FileChannel out, int length) throws IOException {
    long before = out.size();
    if (length > before) {
      byte[] blank = new byte[(int) (length - before)];
      Arrays.fill(blank, (byte) '\n');
      try {
        out.position(before);
        fill(out, blank);
      } catch (IOException e) {
        out.truncate(before);
        throw e;
      }
    }
  }

  private static void fill(FileChannel out, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      out.write(buffer);
    }
  }

  private void flushDirectory() throws IOException {
    Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
    FileChannel directory;
    try {
      directory = FileChannel.open(parent, StandardOpenOption.READ);
    } catch (IOException e) {
      if (allowsUnreadableDirectory || !isPosix(parent)) {
        return; // Non-POSIX systems cannot open a directory, and flush renames themselves.
      }
      throw e;
    }
    try (directory) {
      directory.force(true);
    }
  }

  static boolean isPosix(Path directory) throws IOException {
    return Files.getFileStore(directory).supportsFileAttributeView("posix");
  }

  private static void remove(@Nullable Path next) {
    try {
      if (next != null) {
        Files.deleteIfExists(next);
      }
    } catch (IOException e) {
      // The caller reports the original failure. A leftover temporary file does no harm.
      return;
    }
  }
}
