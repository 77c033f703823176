package io.github.jedisfailover.internal.monitor.auth;

import io.github.jedisfailover.internal.base.connection.Connections;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The reply to {@code ACL GETUSER default}. The password hashes do not leave this class. */
@NullMarked
public final class DefaultUser {
  private final List<String> flags;
  private final List<String> hashes;

  private DefaultUser(List<String> flags, List<String> hashes) {
    this.flags = flags;
    this.hashes = hashes;
  }

  public static Optional<DefaultUser> parse(Object reply) {
    List<String> hashes = field(reply, "passwords").map(Connections::texts).orElse(List.of());
    return field(reply, "flags").map(flags -> new DefaultUser(Connections.texts(flags), hashes));
  }

  /**
   * Whether a server needs no password; empty if that is unknown.
   *
   * @param requirepass decides only if the user cannot be read
   */
  public static Optional<Boolean> isOpen(Optional<DefaultUser> user, Optional<String> requirepass) {
    return user.map(u -> u.flags.contains("on") && u.flags.contains("nopass"))
        .or(() -> requirepass.map(String::isEmpty));
  }

  /**
   * Compares hashes, because a failed {@code AUTH} would appear in the server's ACL log.
   *
   * @param settings the reply to {@code CONFIG GET}
   */
  public boolean ignoresRequirepass(Object settings) {
    return field(settings, "requirepass").orElse("") instanceof byte[] password
        && password.length > 0
        && !(flags.contains("on") && hashes.contains(sha256(password)));
  }

  private static Optional<Object> field(Object reply, String name) {
    if (reply instanceof List<?> flat) {
      for (int i = 0; i + 1 < flat.size(); i += 2) {
        if (name.equals(Connections.text(flat.get(i)))) {
          return Optional.ofNullable(flat.get(i + 1));
        }
      }
    }
    return Optional.empty();
  }

  private static String sha256(byte[] password) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM must support SHA-256", e);
    }
  }
}
