package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.monitor.wire.Epochs;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one voter announces, in Sentinel's words; pure.
 *
 * @param group name of the master group
 * @param promoted the new master, if it is about one
 * @param trouble whether it is about the master's health, which a failover may follow
 * @param switchover the configuration epoch of a master whose switchover is announced
 */
public record VoterEvent(
    String group, Optional<NodeAddress> promoted, boolean trouble, OptionalLong switchover) {
  static final String SWITCHED = "+switch-master";
  static final String PROMOTED = "+promoted-slave";
  private static final String ANNOUNCED = "+switchover-announced";

  private static final List<String> CHANNELS =
      List.of(
          SWITCHED,
          PROMOTED,
          "+failover-end",
          "+odown",
          "+sdown",
          "-sdown",
          "+slave",
          "+convert-to-slave",
          "+slave-reconf-done",
          ANNOUNCED);

  /** The channels that matter to one who looks for the master and its replicas. */
  static String[] channels() {
    return CHANNELS.toArray(String[]::new);
  }

  /** Empty if it is about another voter, or not in Sentinel's form. */
  static Optional<VoterEvent> of(String channel, String payload) {
    List<String> words = Arrays.asList(payload.split(" "));
    if (channel.equals(SWITCHED)) {
      return words.size() == 5
          ? Optional.of(
              new VoterEvent(words.get(0), address(words, 3), false, OptionalLong.empty()))
          : Optional.empty();
    }
    if (channel.equals(ANNOUNCED)) {
      OptionalLong epoch = Epochs.epoch(words.get(words.size() - 1));
      return group(words).map(group -> new VoterEvent(group, Optional.empty(), false, epoch));
    }
    Optional<NodeAddress> promoted =
        channel.equals(PROMOTED) ? address(words, 2) : Optional.empty();
    boolean trouble = words.get(0).equals("master");
    return group(words)
        .map(group -> new VoterEvent(group, promoted, trouble, OptionalLong.empty()));
  }

  /** {@code master NAME ...}, or {@code slave NAME IP PORT @ GROUP ...}. */
  private static Optional<String> group(List<String> words) {
    return switch (words.get(0)) {
      case "master" -> word(words, 1);
      case "slave" -> word(words, 4).filter("@"::equals).flatMap(at -> word(words, 5));
      default -> Optional.empty();
    };
  }

  private static Optional<String> word(List<String> words, int at) {
    return at < words.size() ? Optional.of(words.get(at)) : Optional.empty();
  }

  private static Optional<NodeAddress> address(List<String> words, int at) {
    return Parsed.address(words.get(at), words.get(at + 1));
  }
}
