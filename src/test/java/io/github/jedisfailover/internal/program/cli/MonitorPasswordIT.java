package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The finding for a monitor without a password. {@code --address-map} gives the monitor a network
 * address, while every connection stays on the loopback interface.
 */
class MonitorPasswordIT {
  private static final String FINDING = "WARNING monitor-password-unset";
  private static final String ANNOUNCED = "192.0.2.1:26379";
  private static final Map<String, String> PASSWORD =
      Map.of(ConnectionOptions.SENTINEL_PASSWORD, "s3cret");

  @RegisterExtension static final SharedGroup NODES = new SharedGroup(1);

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = NODES.group();
  private final NodeAddress monitor =
      new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  private LocalMonitors monitors;

  @AfterEach
  void close() {
    if (monitors != null) {
      monitors.close();
    }
    servers.close();
  }

  @Test
  void isReportedForANetworkAddressOnly() {
    start(ListenerConfig.DEFAULT);

    assertThat(doctor(Map.of(), "-s", ANNOUNCED)).contains(FINDING + " " + ANNOUNCED + " The");
    assertThat(doctor(Map.of(), "-s", monitor.toString())).doesNotContain(FINDING);
    assertThat(doctor(Map.of(), "-s", monitor + "," + ANNOUNCED))
        .as("the same monitor at two addresses")
        .contains(FINDING + " " + ANNOUNCED + " The");
  }

  @Test
  void isNotReportedWithAPassword() {
    start(ListenerConfig.builder().requirePass("s3cret").build());

    assertThat(doctor(PASSWORD, "-s", ANNOUNCED)).doesNotContain(FINDING);
  }

  @Test
  void isReportedIfOnlyTheOperatorHasAPassword() {
    start(ListenerConfig.builder().users("operator on >s3cret +@all").build());

    assertThat(doctor(PASSWORD, "-s", ANNOUNCED, "--sentinel-user", "operator")).contains(FINDING);
  }

  private void start(ListenerConfig listener) {
    monitors =
        LocalMonitors.builder(servers)
            .addresses(List.of(monitor))
            .settings((config, voter) -> config.listener(listener))
            .start();
    monitors.watch(LocalMonitors.NAME, group).awaitAgreement(group, group.master());
  }

  private String doctor(Map<String, String> environment, String... options) {
    String[] arguments =
        Stream.concat(
                Stream.of("doctor", "--sample=0", "--address-map", ANNOUNCED + "=" + monitor),
                Stream.of(options))
            .toArray(String[]::new);
    String out = Printed.here(environment, arguments).ends(Exit.FINDINGS).out();
    assertThat(out).startsWith("mymaster: 2 nodes and 1 monitor examined");
    return out.replaceAll("\\s+", " ");
  }
}
