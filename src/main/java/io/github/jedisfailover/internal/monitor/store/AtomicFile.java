package io.github.jedisfailover.internal.monitor.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * A file whose writes replace it as a whole: whoever reads it, at any moment or after a power loss,
 * finds the old bytes or the new ones. Not for two threads at once.
 *
 * <p>Nothing can take the place of a file that is a mount of its own, as in many containers, or
 * whose directory is closed to us: it is written in place, and a power loss in the middle of that
 * may leave a mixture.
 *
 * @param beside makes the next file; in the same directory, since a rename is atomic only within
 *     one file system
 * @param closedDirectory whether a directory that may not be opened, and so not be flushed, will do
 */
@NullMarked
record AtomicFile(Path file, Beside beside, boolean closedDirectory) {
  interface Beside {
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

    /** Whether it fails where the file cannot be replaced, though it may be writable. */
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
      next = beside.create();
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
      makeRoom(out, bytes.length);
      out.position(0);
      fill(out, bytes);
      out.truncate(bytes.length);
      out.force(true);
    } catch (IOException e) {
      throw new IOException(why + ", nor write it in place: " + e, e);
    }
  }

  /** Before anything is overwritten: a full disk leaves the old bytes. */
  private static void makeRoom(FileChannel out, int length) throws IOException {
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
    Path parent = file.toAbsolutePath().getParent();
    FileChannel directory;
    try {
      directory = FileChannel.open(parent, StandardOpenOption.READ);
    } catch (IOException e) {
      if (closedDirectory || !isPosix(parent)) {
        return; // systems without POSIX cannot open a directory, and flush renames by themselves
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

  private static void remove(Path next) {
    try {
      if (next != null) {
        Files.deleteIfExists(next);
      }
    } catch (IOException e) {
      // The failure that led here is the one to report; a file beside it does no harm.
      return;
    }
  }
}
