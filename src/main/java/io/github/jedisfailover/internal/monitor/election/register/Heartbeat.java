package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the leader publishes on the replicas at each change and four times a second.
 *
 * @param record the last committed record
 * @param number orders the heartbeats of one term
 * @param participants about how many participants listen
 * @param topology {@code null} if the followers keep theirs, as they do until the leader has
 *     examined the nodes
 * @param provisional whether the readiness may still lack problems that the previous leader
 *     reported
 * @param silentMillis how long the master has not answered the leader
 * @param settings the leader's {@link AnnouncedSettings}; empty if it announces none
 * @param judgedErrors for the replicas that can have harmless errors
 * @param announcesSwitchover whether the leader is about to replace the record's master
 */
@NullMarked
public record Heartbeat(
    ElectionRecord record,
    long number,
    long participants,
    CoreAction.@Nullable PublishTopology topology,
    Readiness readiness,
    boolean provisional,
    long silentMillis,
    Map<String, String> settings,
    Map<NodeAddress, JudgedErrors> judgedErrors,
    boolean announcesSwitchover) {

  public static final long PERIOD_MILLIS = 250;
  private static final int MAX_LENGTH = 64 * 1024;

  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add("heartbeat " + number + " " + participants + " " + RecordText.encode(record));
    if (provisional) {
      lines.add("readiness provisional");
    }
    if (announcesSwitchover) {
      lines.add("switchover announced");
    }
    if (silentMillis > 0) {
      lines.add("silent " + silentMillis);
    }
    if (!settings.isEmpty()) {
      lines.add("settings " + AnnouncedSettings.encode(settings));
    }
    readiness.obstacles().forEach(remark -> lines.add("obstacle " + remark));
    readiness.limits().forEach(remark -> lines.add("limit " + remark));
    if (topology != null) {
      lines.add(
          "process "
              + topology.process().judged()
              + " "
              + String.join(" ", topology.process().runIds()));
      lines.add("trouble " + topology.trouble());
      for (NodeView n : topology.snapshot().nodes()) {
        lines.add(
            "node "
                + n.address()
                + " "
                + n.role()
                + " "
                + n.reachable()
                + " "
                + n.linkUp()
                + " "
                + n.syncing());
      }
      topology.avoided().forEach((node, why) -> lines.add("avoid " + node + " " + why.word()));
    }
    new TreeMap<>(judgedErrors)
        .forEach((node, judged) -> lines.add("judged " + JudgedErrorsText.text(node, judged)));
    lines.replaceAll(line -> line.replace('\n', ' '));
    return String.join("\n", lines);
  }

  /** Whether the message has this record. That costs far less than {@link #parse}. */
  public static boolean carries(String message, ElectionRecord record) {
    String word = RecordText.encode(record);
    int end = message.indexOf('\n');
    return message.startsWith(word, (end < 0 ? message.length() : end) - word.length());
  }

  /** Empty if the message is not a heartbeat. */
  public static Optional<Heartbeat> parse(String message) {
    try {
      RecordText.Lines lines = new RecordText.Lines(message.length() > MAX_LENGTH ? "" : message);
      ElectionRecord record = RecordText.decode(lines.word("heartbeat", 2));
      return Optional.of(
          new Heartbeat(
              record,
              lines.number("heartbeat", 0),
              lines.number("heartbeat", 1),
              lines.all("process").isEmpty() ? null : topology(record, lines),
              new Readiness(lines.all("obstacle"), lines.all("limit"), List.of()),
              lines.all("readiness").contains("provisional"),
              lines.all("silent").isEmpty() ? 0 : lines.number("silent", 0),
              AnnouncedSettings.parse(lines.words("settings")),
              JudgedErrorsText.parse(lines.all("judged")),
              lines.all("switchover").contains("announced")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static CoreAction.PublishTopology topology(
      ElectionRecord record, RecordText.Lines lines) {
    boolean judged = Boolean.parseBoolean(lines.word("process", 0));
    Set<String> runIds = lines.words("process").stream().skip(1).collect(Collectors.toSet());
    return new CoreAction.PublishTopology(
        record.group().name(),
        new TopologySnapshot(
            new TopologySnapshot.Version(record.group().configEpoch(), 0),
            lines.all("node").stream().map(Heartbeat::node).toList()),
        new MasterProcess(judged, runIds),
        String.join(" ", lines.all("trouble")),
        avoided(lines.all("avoid")));
  }

  private static Map<NodeAddress, AvoidReason> avoided(List<String> lines) {
    Map<NodeAddress, AvoidReason> avoided = new HashMap<>();
    for (String line : lines) {
      String[] f = line.split(" ");
      if (f.length < 2) {
        throw new IllegalArgumentException("an avoided replica has no reason");
      }
      AvoidReason.of(f[1]).ifPresent(reason -> avoided.put(NodeAddress.parse(f[0]), reason));
    }
    return avoided;
  }

  private static NodeView node(String line) {
    String[] f = line.split(" ");
    if (f.length < 5) {
      throw new IllegalArgumentException("a node has too few fields");
    }
    return new NodeView(
        NodeAddress.parse(f[0]),
        NodeRole.valueOf(f[1]),
        Boolean.parseBoolean(f[2]),
        Boolean.parseBoolean(f[3]),
        Boolean.parseBoolean(f[4]));
  }
}
