package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/**
 * The settings that supply a monitor's credentials for the Redis servers. A message about rejected
 * credentials names only these, because most applications configure no monitor.
 */
@NullMarked
public enum LoginSource {
  /** The monitor uses the application's credentials, if there are any. */
  APPLICATION("the", "'user' and 'password'"),
  /** The monitor has its own credentials. */
  MONITOR(
      "the monitor's", "'monitorUser' and 'monitorPassword' (credentials(..) in a MonitorConfig)");

  private final String determiner;
  private final String settings;

  LoginSource(String determiner, String settings) {
    this.determiner = determiner;
    this.settings = settings;
  }

  /** Returns the words before a noun such as "credentials" that say whose they are. */
  public String determiner() {
    return determiner;
  }

  /** Describes a {@code NOAUTH} or {@code WRONGPASS} reply. The text follows a node's address. */
  public String rejection(String error) {
    return this == APPLICATION && ServerError.of(error) == ServerError.NOAUTH
        ? "requires a password (%s). Set 'password', and also 'user' for an ACL user"
            .formatted(error)
        : "rejects %s credentials (%s). Check %s".formatted(determiner, error, settings);
  }
}
