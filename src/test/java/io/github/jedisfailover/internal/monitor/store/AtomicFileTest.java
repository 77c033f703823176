package io.github.jedisfailover.internal.monitor.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  private static final List<String> TEXTS = List.of("first\n", "a longer one\n", "short\n");

  @TempDir Path directory;

  private Path file() throws IOException {
    return Files.writeString(directory.resolve("sentinel.conf"), "old\n");
  }

  private List<String> names() throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.map(p -> p.getFileName().toString()).toList();
    }
  }

  /** This happens if the directory is read-only and the file is mounted separately. */
  @Test
  void writesInPlaceIfNoTemporaryFileCanBeCreated() throws IOException {
    Path file = file();
    Object inode = Files.getAttribute(file, "unix:ino");
    AtomicFile.TemporaryFile closed =
        () -> {
          throw new FileSystemException("beside", null, "Read-only file system");
        };
    for (String text : TEXTS) {
      new AtomicFile(file, closed, false).write(text.getBytes(UTF_8));
      assertThat(file).hasContent(text);
    }
    assertThat(Files.getAttribute(file, "unix:ino")).isEqualTo(inode);
  }

  @Test
  void aFullDiskLeavesTheOldText() throws IOException {
    Path file = file();
    Path next = directory.resolve("next");
    AtomicFile.TemporaryFile full = () -> Files.createSymbolicLink(next, Path.of("/dev/full"));
    assertThatThrownBy(() -> new AtomicFile(file, full, false).write("new".getBytes(UTF_8)))
        .hasMessageContaining("could not write the new file")
        .hasMessageContaining("No space left on device");
    assertThat(file).hasContent("old\n");
    assertThat(names()).containsExactly("sentinel.conf");
  }

  @Test
  void reportsBothCausesIfRenamingAndWritingInPlaceFail() throws IOException {
    Path directoryInstead = Files.createDirectory(directory.resolve("state"));
    Files.createFile(directoryInstead.resolve("in-the-way"));
    Path next = directory.resolve("next");
    assertThatThrownBy(() -> new AtomicFile(directoryInstead, () -> next, false).write(new byte[1]))
        .hasMessageContaining("could not rename the new file over it")
        .hasMessageContaining("nor write it in place");
  }
}
