package io.github.jedisfailover.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The recorded requests of the released voters, observers and command line, with their replies. */
final class Recording {
  static final String PASSWORD = "s3cret";
  static final String GROUP = "mymaster";

  /** The master before the failover. */
  static final String FIRST_MASTER = "127.0.0.41:31743";

  /** The master after the failover. */
  static final String SECOND_MASTER = "127.0.0.42:24856";

  static final String OTHER_REPLICA = "127.0.0.43:20985";

  /** The voter that sent the recorded hellos. */
  static final String VOTER = "127.0.0.71:27002";

  private static final Path FILES = Path.of("src/test/resources/released/messages");

  private Recording() {}

  /**
   * @param name such as {@code failover}
   */
  static List<Exchange> of(String name) {
    try {
      return Exchange.all(Files.readAllLines(FILES.resolve(name + ".txt")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Exchange> all() {
    return Stream.of("before-failover", "failover", "after-failover", "switchover", "command-line")
        .flatMap(name -> of(name).stream())
        .toList();
  }
}
