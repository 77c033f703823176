package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Encodes and decodes the reply to {@code SENTINEL DOUBTS}, which consists of pairs of a value and
 * its label. Readers skip unknown labels.
 */
@NullMarked
public final class RecordCodec {
  private static final int MAX_MEMBERS = 1_000;
  private static final String DIVERGED = AvoidReason.DIVERGED.word();

  /** The state file separates values by spaces, so a value must be printable and contain none. */
  private static final Predicate<String> STORABLE =
      Pattern.compile("[!-~]{1,300}").asMatchPredicate();

  private RecordCodec() {}

  /**
   * @param votes whether this monitor can vote now
   */
  public static List<String> encode(CoreView.Master group, boolean votes) {
    GroupRecord record = group.record();
    List<String> words = new ArrayList<>();
    add(words, record.runId(), "elected");
    for (CoreView.Replica replica : group.replicas()) {
      if (replica.verdict().equals(DIVERGED)) {
        addDiverged(words, replica.instance().address());
      }
    }
    if (group.diverged()) {
      addDiverged(words, group.current());
    }
    add(words, Long.toString(group.configEpoch()), "epoch");
    add(words, record.replicationId(), "replication-id");
    add(words, record.durable() ? "yes" : "no", "durable");
    add(words, votes ? "yes" : "no", "votes");
    record
        .members()
        .forEach(
            (address, member) -> {
              String process = member.runId() + "," + address.host() + "," + address.port();
              add(words, process, label(member.role()));
              add(words, member.stale() ? member.runId() : "", "stale");
            });
    return words;
  }

  private static void addDiverged(List<String> words, NodeAddress node) {
    add(words, node.host() + "," + node.port(), DIVERGED);
  }

  private static void add(List<String> words, String value, String label) {
    if (!value.isEmpty()) {
      words.add(value);
      words.add(label);
    }
  }

  private static String label(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  /** Never fails: a pair that cannot be read is skipped. */
  public static RecordReply decode(List<String> words) {
    Map<String, List<String>> values = new HashMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      if (STORABLE.test(words.get(i))) {
        values.computeIfAbsent(words.get(i + 1), label -> new ArrayList<>()).add(words.get(i));
      }
    }
    Set<String> stale = new HashSet<>(values.getOrDefault("stale", List.of()));
    Map<NodeAddress, Member> members = new HashMap<>();
    for (Role role : Role.values()) {
      for (String value : values.getOrDefault(label(role), List.of())) {
        String[] part = value.split(",");
        if (part.length == 3 && !part[0].isEmpty() && members.size() < MAX_MEMBERS) {
          Member member = new Member(part[0], role, stale.contains(part[0]));
          Parsed.address(part[1], part[2]).ifPresent(address -> members.put(address, member));
        }
      }
    }
    boolean durable = !first(values, "durable").equals("no");
    return new RecordReply(
        Epochs.epoch(first(values, "epoch")).orElse(RecordReply.UNKNOWN_EPOCH),
        new GroupRecord(
            first(values, "elected"), first(values, "replication-id"), durable, members),
        !first(values, "votes").equals("no"),
        values.getOrDefault(DIVERGED, List.of()).stream()
            .limit(MAX_MEMBERS)
            .map(value -> value.split(","))
            .filter(part -> part.length == 2)
            .flatMap(part -> Parsed.address(part[0], part[1]).stream())
            .toList());
  }

  private static String first(Map<String, List<String>> values, String label) {
    return values.getOrDefault(label, List.of("")).get(0);
  }
}
