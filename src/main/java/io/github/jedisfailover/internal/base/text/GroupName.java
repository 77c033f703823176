package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/**
 * Names the group in a log line exactly once. Each line begins with its owner, which is a client or
 * a monitor. By default a client has the name of its group.
 */
@NullMarked
public final class GroupName {
  /** The pattern with which the message of an exception begins. */
  public static final String HEADING = "Master group '%s': ";

  private GroupName() {}

  /**
   * Returns the words that name the group, or an empty string if the owner's name does that.
   *
   * @param pattern has one {@code %s} for the group
   */
  public static String mention(String owner, String group, String pattern) {
    return group.equals(owner) ? "" : pattern.formatted(group);
  }

  /** Returns an exception's message without a heading that repeats the owner's name. */
  public static String omit(String owner, String message) {
    return message.replace(HEADING.formatted(owner), "");
  }
}
