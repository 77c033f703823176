package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests manual recovery, in which an operator forces a master with {@code settle}. */
@Tag("programs")
class SettleIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final LocalMonitors monitors =
      Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(1)));

  @AfterEach
  void end() {
    monitors.close();
    servers.close();
  }

  private RedisFailoverClient client(MonitorConfig observer) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(observer)
        .callTimeout(Waits.DEFAULT)
        .build();
  }

  private RedisFailoverClient besideVoter(LocalVoter voter) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(voter.monitor())
        .callTimeout(Waits.DEFAULT)
        .build();
  }

  @Test
  void settleReplacesAFailedMasterWithOnlyOneVoterLeft() {
    RedisNode old = group.master();
    monitors.awaitAgreement(group, old);
    LocalVoter left = monitors.voters().get(2);
    try (RedisFailoverClient observer = client(monitors.observer());
        RedisFailoverClient neighbour = besideVoter(left)) {
      observer.set("order", "open");
      group.awaitReplicated();
      monitors.voters().subList(0, 2).forEach(LocalVoter::stop);
      old.kill();
      String one = left.toString();
      await("the voter has noticed")
          .until(() -> Printed.here("status", "-s", one).out().contains("s_down"));
      Printed.here("switchover", "-s", one).ends(Exit.UNREACHABLE);

      assertThat(Printed.here("doctor", "-s", one, "--sample=0").out())
          .containsIgnoringWhitespaces("jedis-failover settle");
      assertThat(Printed.here("settle", "-s", one).ends(Exit.FINE).out())
          .contains("Only 1 of 3 monitors respond", "Nothing was changed");
      RedisNode next = group.replicas().get(0);
      Printed done = Printed.here("settle", "" + next, "-s", one).ends(Exit.FINE);
      System.out.println(done.out());

      observer.set("order", "paid");
      neighbour.set("parcel", "sent");
      assertThat(next.command("MGET", "order", "parcel").toString()).isEqualTo("[paid, sent]");
    }
    monitors.voters().subList(0, 2).forEach(LocalVoter::start);
    old.start();
    group.awaitInSync(group.awaitMasterOtherThan(old));
    monitors.awaitAgreement(group, group.master());
  }

  @Test
  void settleOffersNodesWithoutKeys() {
    monitors.awaitAgreement(group, group.master());
    String one = monitors.addresses().get(0).toString();
    String out = Printed.here("settle", "-s", one).ends(Exit.FINE).out();
    group.nodes().forEach(n -> assertThat(out).contains("jedis-failover settle " + n));
  }

  @Test
  void aFailedSaveStopsSettleUnlessForcedAndIsAlwaysReported() {
    monitors.awaitAgreement(group, group.master());
    group.master().command("SET", "order", "open");
    group.awaitReplicated();
    RedisNode restored = servers.start();
    restored.command("SET", "order", "older");
    String missing = servers.scratch("files").resolve("missing").toString();
    String[] order = {
      "settle", "" + restored, "-s", "" + monitors.addresses().get(0), "--save-to", missing
    };
    assertThat(Printed.here(order).ends(Exit.REFUSED).err().replaceAll("\\s+", " "))
        .contains("Nothing was changed", "NoSuchFile");
    String[] forced = Arrays.copyOf(order, order.length + 1);
    forced[order.length] = "--force";
    assertThat(Printed.here(forced).ends(Exit.FINE).out().replaceAll("\\s+", " "))
        .contains("was not saved", "NoSuchFile");
  }
}
