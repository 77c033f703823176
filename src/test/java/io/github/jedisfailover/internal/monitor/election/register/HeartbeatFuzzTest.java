package io.github.jedisfailover.internal.monitor.election.register;

import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.damage;
import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.forEachSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each input comes from its seed. Use {@code -Dfuzz.inputs} and {@code -Dfuzz.first} for others.
 */
class HeartbeatFuzzTest {
  private static final List<String> REMARKS =
      List.of("Start 10.0.0.1:6379, which does not answer", "node  two spaces ", "\u00fcber");

  private static Heartbeat any(Random random) {
    ElectionRecord record = RandomRecords.any(random);
    return new Heartbeat(
        record,
        RandomRecords.counter(random),
        RandomRecords.counter(random),
        random.nextInt(5) == 0 ? null : topology(record, random),
        new Readiness(
            REMARKS.subList(0, random.nextInt(4)),
            REMARKS.subList(random.nextInt(4), 3),
            List.of()),
        random.nextBoolean(),
        RandomRecords.counter(random),
        random.nextBoolean()
            ? Map.of()
            : AnnouncedSettings.of(new MasterSettings("g", 1, random.nextInt(5_000), 9_000, 2)),
        judged(record, random),
        random.nextBoolean());
  }

  private static Map<NodeAddress, JudgedErrors> judged(ElectionRecord record, Random random) {
    Map<String, Long> failed =
        random.nextBoolean()
            ? Map.of()
            : Map.of("bf.add", RandomRecords.counter(random), "eval", 1L);
    ErrorCounts counts =
        new ErrorCounts(RandomRecords.counter(random), RandomRecords.counter(random), failed);
    return random.nextBoolean()
        ? Map.of()
        : Map.of(record.master(), new JudgedErrors(RandomRecords.id(random), counts));
  }

  private static CoreAction.PublishTopology topology(ElectionRecord record, Random random) {
    List<NodeView> nodes = new ArrayList<>();
    for (NodeAddress node : record.members().all()) {
      NodeRole role = node.equals(record.master()) ? NodeRole.MASTER : NodeRole.REPLICA;
      nodes.add(
          new NodeView(
              node, role, random.nextBoolean(), random.nextBoolean(), random.nextBoolean()));
    }
    Map<NodeAddress, AvoidReason> avoided = new HashMap<>();
    for (NodeView node : nodes.subList(0, random.nextInt(nodes.size()))) {
      avoided.put(
          node.address(), AvoidReason.values()[random.nextInt(AvoidReason.values().length)]);
    }
    List<MasterProcess> processes =
        List.of(
            MasterProcess.ANY,
            MasterProcess.HELD,
            new MasterProcess(true, Set.of(RandomRecords.id(random), RandomRecords.id(random))));
    return new CoreAction.PublishTopology(
        record.group().name(),
        new TopologySnapshot(new TopologySnapshot.Version(record.group().configEpoch(), 0), nodes),
        processes.get(random.nextInt(processes.size())),
        random.nextBoolean() ? "" : REMARKS.get(random.nextInt(REMARKS.size())),
        avoided);
  }

  @Test
  void aReasonOfALaterReleaseIsSkipped() {
    Heartbeat heartbeat = any(new Random(1));
    assertThat(heartbeat.topology()).isNotNull();
    assertThat(Heartbeat.parse(heartbeat.text() + "\navoid 10.0.0.9:6379 other"))
        .contains(heartbeat);
  }

  @Test
  void malformedCountersAreSkipped() {
    Heartbeat heartbeat = any(new Random(1));
    assertThat(Heartbeat.parse(heartbeat.text() + "\njudged 10.0.0.9:6379 id 1 1 a b.c 1 2"))
        .contains(heartbeat);
  }

  @Test
  @Tag("random")
  void aHeartbeatSurvivesTheRoundTrip() {
    forEachSeed(
        random -> {
          Heartbeat heartbeat = any(random);
          assertThat(Heartbeat.parse(heartbeat.text())).contains(heartbeat);
        });
  }

  @Test
  @Tag("random")
  void aDamagedHeartbeatIsRejectedOrKeepsItsRecord() {
    forEachSeed(
        random -> {
          Heartbeat heartbeat = any(random);
          Heartbeat.parse(damage(heartbeat.text(), random))
              .ifPresent(read -> assertThat(read.record()).isEqualTo(heartbeat.record()));
        });
  }

  @Test
  @Tag("random")
  void aHeartbeatCarriesOnlyItsOwnRecord() {
    forEachSeed(
        random -> {
          Heartbeat heartbeat = any(random);
          assertThat(Heartbeat.carries(heartbeat.text(), heartbeat.record())).isTrue();
          assertThat(Heartbeat.carries(heartbeat.text(), heartbeat.record().next())).isFalse();
          assertThat(Heartbeat.carries("", heartbeat.record())).isFalse();
        });
  }

  @Test
  void onlyFailoverSettingsAreRead() {
    assertThat(AnnouncedSettings.parse(List.of("tls=false", "downAfter=2s", "restartGrace")))
        .isEqualTo(Map.of("downAfter", "2s"));
  }

  @Test
  void aRemarkCannotAddALine() {
    Readiness readiness =
        new Readiness(List.of("a server's error\nprocess false"), List.of(), List.of());
    Heartbeat heartbeat =
        new Heartbeat(
            RandomRecords.any(new Random(1)),
            1,
            1,
            null,
            readiness,
            false,
            0,
            Map.of(),
            Map.of(),
            false);
    assertThat(Heartbeat.parse(heartbeat.text()).orElseThrow().topology()).isNull();
  }
}
