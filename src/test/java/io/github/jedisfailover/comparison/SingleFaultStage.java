package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Three servers with the settings of {@code init}, and two applications for one run. */
final class SingleFaultStage implements AutoCloseable {
  private static final String TEMPLATE =
      "/io/github/jedisfailover/internal/program/cli/init/redis.conf";

  /** The applications start in this order, so the first one wins the election. */
  static final List<String> APPLICATIONS = List.of("leader", "follower");

  // Random addresses and group IDs keep the partitions away from other programs.
  private final int subnet = ThreadLocalRandom.current().nextInt(1, 255);
  private final int leaderId = 62_000 + 2 * subnet;
  private final int followerId = leaderId + 1;
  private final RedisServers servers =
      RedisServers.open(Access.password(SingleFaultApplication.PASSWORD));
  private final List<RedisNode> nodes = new ArrayList<>();
  private final List<ServingJvm> applications = new ArrayList<>();
  private Partition partition;

  void startServers(boolean dropsPackets) throws IOException {
    partition = dropsPackets ? Partition.open() : null;
    for (int i = 1; i <= ReadmeSettings.REPLICAS + 1; i++) {
      String host = "127.254." + subnet + "." + i;
      nodes.add(servers.start(new NodeAddress(host, servers.ports().any(host)), settings()));
    }
    nodes.stream().skip(1).forEach(replica -> replica.replicaOf(nodes.get(0)));
    group().awaitInSync(nodes.get(0));
  }

  /** Returns the settings of {@code init}, after two defaults of Redis that the kit overrides. */
  private static String[] settings() throws IOException {
    try (InputStream template = SingleFaultStage.class.getResourceAsStream(TEMPLATE)) {
      return ("hz 10\nrepl-diskless-sync yes\n"
              + new String(template.readAllBytes(), StandardCharsets.UTF_8))
          .replace("{{maxmemory}}", "512mb")
          .replace("{{backlog}}", "64mb")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .flatMap(line -> Stream.of(("--" + line).split(" ", -1)))
          .toArray(String[]::new);
    }
  }

  /** Returns when both applications are healthy. Their log files begin with the given path. */
  void startApplications(String durability, Path logs, Consumer<String> output) {
    for (String name : APPLICATIONS) {
      List<String> launcher = new ArrayList<>();
      if (partition != null) {
        int id = applications.isEmpty() ? leaderId : followerId;
        launcher.addAll(List.of("setpriv", "--regid", Integer.toString(id), "--clear-groups"));
      }
      launcher.addAll(ServingJvm.java("-Dha.log=INFO"));
      List<String> arguments = new ArrayList<>(List.of(name, durability));
      nodes.forEach(node -> arguments.add(node.toString()));
      Path log = Path.of(logs + "-" + name + ".log");
      applications.add(
          new ServingJvm(launcher, SingleFaultApplication.class, arguments, log, output));
      applications.get(applications.size() - 1).request("write");
    }
  }

  RedisGroup group() {
    return new RedisGroup(nodes);
  }

  void loseHost(RedisNode node) {
    partition.around(node.address().host());
    node.kill();
  }

  void isolateWithFollower(RedisNode master, Duration time) throws InterruptedException {
    for (RedisNode replica : group().replicas()) {
      partition.between(master.address().host(), replica.address().host());
      partition.between(followerId, replica.address());
    }
    partition.between(leaderId, master.address());
    TimeUnit.MILLISECONDS.sleep(time.toMillis());
    partition.heal();
  }

  void switchover() {
    applications.get(0).request("switchover");
  }

  /** Returns when all calls have ended and all output is delivered. The leader stops last. */
  void stopApplications() {
    applications.get(1).request("stop");
    applications.get(0).request("stop");
  }

  @Override
  public void close() {
    applications.forEach(ServingJvm::close);
    servers.close();
    if (partition != null) {
      partition.close();
    }
  }
}
