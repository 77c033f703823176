package io.github.jedisfailover.internal.program.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how commands select a group if its name is omitted or wrong. */
class GroupChoiceIT {
  private final RedisServers servers = RedisServers.open();
  private final LocalMonitors monitors = LocalMonitors.builder(servers).start();
  private final String monitor = monitors.addresses().get(0).toString();

  @AfterEach
  void end() {
    monitors.close();
    servers.close();
  }

  private RedisGroup watch(String name) {
    RedisGroup group = servers.group(1);
    monitors.watch(name, group).awaitVotes().awaitAgreement(name, group, group.master());
    Printed.awaitFineStatus(monitor, name);
    return group;
  }

  @Test
  void theOnlyGroupNeedsNoName() {
    RedisGroup group = watch("orders");
    assertThat(Printed.here("status", "-s", monitor).ends(Exit.FINE).out())
        .startsWith("orders: master " + group.master())
        .doesNotContain("--master-name");
    assertThat(Printed.here("doctor", "-s", monitor, "--sample=0").out())
        .startsWith("orders: 2 nodes and 3 monitors examined");
    group.master().command("SET", "order", "1");
    assertThat(Printed.here("settle", "-s", monitor).ends(Exit.FINE).out())
        .contains("settle " + group.master() + " -s " + monitor + " -m orders");
    assertThat(Printed.here("switchover", "-s", monitor).ends(Exit.FINE).out())
        .startsWith("orders: ");
  }

  @Test
  void theErrorForAnUnknownNameListsTheWatchedGroups() {
    RedisGroup group = watch("orders");
    assertThat(Printed.here("status", "-s", monitor, "-m", "order").ends(Exit.FINDINGS).out())
        .containsIgnoringWhitespaces("does not watch a group named 'order'. It watches orders");
    for (String command : new String[] {"switchover", "settle"}) {
      assertThat(flat(Printed.here(command, "-s", monitor, "-m", "order").ends(Exit.USAGE).err()))
          .contains("must be a group that the monitors watch (orders), was 'order'");
    }
    String uri = "redis+failover://" + group.master() + "?sentinels=" + monitor;
    assertThat(Printed.here(Map.of(ConnectionOptions.URI, uri), "status").ends(Exit.FINDINGS).out())
        .as("what a client with this URI asks for")
        .containsIgnoringWhitespaces("does not watch a group named 'mymaster'. It watches orders");
  }

  @Test
  void aNameIsRequiredIfSeveralGroupsAreWatched() {
    watch("orders");
    RedisGroup carts = watch("carts");
    for (String command : new String[] {"status", "doctor", "switchover", "settle"}) {
      assertThat(flat(Printed.here(command, "-s", monitor).ends(Exit.USAGE).err()))
          .isEqualTo(
              "The monitors watch several groups. Choose one with --master-name: carts, orders");
    }
    assertThat(Printed.here("status", "-s", monitor, "-m", "carts").ends(Exit.FINE).out())
        .startsWith("carts: master " + carts.master())
        .doesNotContain("orders");
  }

  @Test
  void theDefaultGroupIsSelectedAndTheOthersAreListed() {
    RedisGroup usual = watch(LocalMonitors.NAME);
    watch("orders");
    assertThat(Printed.here("status", "-s", monitor).ends(Exit.FINE).out())
        .startsWith("mymaster: master " + usual.master())
        .contains("also watch these groups (see --master-name): orders");
    assertThat(Printed.here("doctor", "-s", monitor, "--sample=0").out())
        .contains("also watch these groups (see --master-name): orders");
  }

  private static String flat(String text) {
    return text.replaceAll("\\s+", " ").strip();
  }
}
