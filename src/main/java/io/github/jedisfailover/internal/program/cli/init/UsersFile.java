package io.github.jedisfailover.internal.program.cli.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The ACL file of a running group, whose passwords a new node needs. */
@NullMarked
final class UsersFile {
  private final String text;

  private UsersFile(String text) {
    this.text = text;
  }

  static UsersFile read(Path file) {
    try {
      return new UsersFile(Files.readString(file).replace("\uFEFF", ""));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--users cannot read " + file + ": " + OutputDirectory.reason(e), e);
    }
  }

  String text() {
    return text;
  }

  /** The words of the user's line. */
  Stream<String> words(String user) {
    return text.lines()
        .map(line -> line.strip().split("\\s+"))
        .filter(words -> words.length > 2 && "user".equals(words[0]) && user.equals(words[1]))
        .flatMap(Stream::of);
  }

  /** Returns the user's last password. */
  String password(String user) {
    String password =
        words(user)
            .filter(word -> word.startsWith(">"))
            .reduce((first, last) -> last)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "--users has no user " + user + " with a >password rule."))
            .substring(1);
    if (!password.matches("[!-~&&[^\"'\\\\{]]+")) {
      throw new IllegalArgumentException(
          "--users: the password of "
              + user
              + " must be ASCII without quotes, backslashes or '{'.");
    }
    return password;
  }
}
