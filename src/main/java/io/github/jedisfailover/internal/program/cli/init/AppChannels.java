package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.listener.acl.Glob;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The validated channel patterns that the user {@code app} gets in addition to its usual ones.
 *
 * <p>Redis allows {@code PSUBSCRIBE} only with exactly a granted pattern. A pattern that matches no
 * channel of the monitors therefore lets the user neither send nor receive their messages.
 */
@NullMarked
record AppChannels(List<String> patterns) {
  static final AppChannels NONE = new AppChannels(List.of());

  AppChannels {
    for (String pattern : patterns) {
      // An ACL file has no quoting, so a space or a line break would begin another rule.
      GroupPlan.require(
          pattern.matches("[!-~]+"),
          "--channels must have ASCII patterns without spaces. Write * for other characters",
          pattern);
      GroupPlan.require(
          !pattern.startsWith("&"), "--channels must have patterns without a leading &", pattern);
      // The option is split at every comma, also inside brackets.
      String unescaped = pattern.replaceAll("\\\\.", "");
      GroupPlan.require(
          unescaped.lastIndexOf('[') <= unescaped.lastIndexOf(']'),
          "--channels must have patterns with closed brackets. Write ? for a comma",
          pattern);
      for (String channel : ElectionChannels.ALL) {
        GroupPlan.require(
            !Glob.matches(pattern, channel),
            "--channels must not match the monitors' channel " + channel,
            pattern);
      }
    }
  }

  List<String> rules() {
    return patterns.stream().map(pattern -> "&" + pattern).toList();
  }
}
