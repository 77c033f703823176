package io.github.jedisfailover.internal.monitor.store;

import io.github.jedisfailover.internal.base.runtime.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * A {@code sentinel.conf} or a file of users on disk; its text has one {@code char} per byte.
 *
 * <p>A symbolic link is replaced by a file, as {@code redis-sentinel} does it. Not for two threads
 * at once.
 */
public final class ConfFile {
  /** As {@code redis-sentinel}; the process' umask takes away more. */
  private static final Set<PosixFilePermission> WIDEST =
      PosixFilePermissions.fromString("rw-r--r--");

  private final Path file;
  private final AtomicFile replaced;

  public ConfFile(Path file) {
    this.file = file.toAbsolutePath();
    this.replaced = new AtomicFile(this.file, this::beside, false);
  }

  public Path path() {
    return file;
  }

  public String read() throws IOException {
    return SavedText.readBytes(file);
  }

  /** Whether the real one would start with it: it must be there and writable. */
  public boolean writable() {
    return Files.isWritable(file);
  }

  /**
   * Returns when the new text survives a power loss.
   *
   * @throws IOException naming the step that failed
   */
  public void write(String text) throws IOException {
    try {
      replaced.write(text.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new IOException("config file " + file + ": " + e.getMessage(), e);
    }
  }

  private Path beside() throws IOException {
    Path directory = file.getParent();
    String prefix = file.getFileName() + ".";
    return AtomicFile.isPosix(directory)
        ? Files.createTempFile(directory, prefix, "", permissions())
        : Files.createTempFile(directory, prefix, "");
  }

  /**
   * Never wider than those of the file as it is: it may hold passwords, and an operator who closed
   * it would not look again. The real one opens it to all readers.
   */
  private FileAttribute<Set<PosixFilePermission>> permissions() throws IOException {
    Set<PosixFilePermission> allowed = EnumSet.copyOf(WIDEST);
    if (Files.exists(file)) {
      allowed.retainAll(Files.getPosixFilePermissions(file));
    }
    // Without these the next write or read would fail.
    allowed.add(PosixFilePermission.OWNER_READ);
    allowed.add(PosixFilePermission.OWNER_WRITE);
    return PosixFilePermissions.asFileAttribute(allowed);
  }
}
