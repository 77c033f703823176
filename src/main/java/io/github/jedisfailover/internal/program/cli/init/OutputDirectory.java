package io.github.jedisfailover.internal.program.cli.init;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Creates files that only their owner can read. After an error, it removes what it has created. */
@NullMarked
final class OutputDirectory {
  private final Deque<Path> created = new ArrayDeque<>();

  private OutputDirectory() {}

  static void write(Path directory, Map<String, byte[]> files) {
    OutputDirectory output = new OutputDirectory();
    try {
      requireEmpty(directory);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        output.create(directory.toAbsolutePath().resolve(file.getKey()), file.getValue());
      }
    } catch (IOException e) {
      output.created.removeIf(path -> path.toFile().delete());
      throw new IllegalArgumentException(
          "Cannot write to "
              + directory
              + ": "
              + reason(e)
              + (output.created.isEmpty()
                  ? ". Nothing was written."
                  : ". Delete the incomplete files."),
          e);
    }
  }

  /** The message of these exceptions is only the path. */
  static String reason(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file or directory";
    }
    if (e instanceof FileAlreadyExistsException) {
      return "the file " + e.getMessage() + " already exists";
    }
    return e instanceof AccessDeniedException
        ? "permission denied"
        : String.valueOf(e.getMessage());
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      try (Stream<Path> entries = Files.list(directory)) {
        if (entries.findAny().isPresent()) {
          throw new IllegalArgumentException(
              directory + " is not empty, and init overwrites nothing. Choose another --output.");
        }
      }
    }
  }

  private void create(Path file, byte[] content) throws IOException {
    createParent(file);
    try (OutputStream out =
        Channels.newOutputStream(
            Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                mode(file, file.toString().endsWith(".sh") ? "rwx------" : "rw-------")))) {
      created.push(file);
      out.write(content);
    }
  }

  private void createParent(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      createParent(parent);
      created.push(Files.createDirectory(parent, mode(parent, "rwx------")));
    }
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
