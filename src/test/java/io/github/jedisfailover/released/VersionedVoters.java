package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.MonitorProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three voters in separate JVMs, each of the released or the current version. */
final class VersionedVoters implements AutoCloseable {
  private static final String NAME = "mymaster"; // the group's name in MonitorMain
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final RedisServers servers;
  private final RedisGroup group;
  private final int copies;
  private final List<NodeAddress> addresses = new ArrayList<>();
  private final List<Optional<MonitorProcess>> running = new ArrayList<>();
  private final List<Object> identities = new ArrayList<>();

  /** Starts three voters of one version on empty state directories, and waits until they vote. */
  VersionedVoters(RedisServers servers, RedisGroup group, Version version, int copies) {
    this.servers = servers;
    this.group = group;
    this.copies = copies;
    for (int i = 0; i < 3; i++) {
      String host = "127.0.0.3" + (i + 1);
      addresses.add(new NodeAddress(host, servers.ports().any(host)));
      running.add(Optional.empty());
    }
    try {
      IntStream.range(0, 3).forEach(i -> start(i, version));
      await("votes")
          .atMost(PATIENCE)
          .until(
              () ->
                  IntStream.range(0, 3)
                      .allMatch(i -> Files.exists(directory(i).resolve("monitor.state"))));
      awaitAgreement();
      addresses.forEach(a -> identities.add(port(a).sentinel("MYID")));
    } catch (RuntimeException e) {
      close();
      throw new IllegalStateException(transcript(), e);
    }
  }

  NodeAddress[] addresses() {
    return addresses.toArray(NodeAddress[]::new);
  }

  Path directory(int voter) {
    return servers.scratch("voter-" + voter);
  }

  private static VoterPort port(NodeAddress address) {
    return new VoterPort(address, null);
  }

  /** Starts a voter with the state directory that its previous version left. */
  void start(int voter, Version version) {
    MonitorProcess.Spec spec =
        new MonitorProcess.Spec(
            addresses,
            addresses.get(voter),
            group.addresses(),
            2,
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            directory(voter),
            0,
            List.of());
    running.set(voter, Optional.of(MonitorProcess.start(spec, version.classPath(), copies)));
  }

  void end(int voter) {
    MonitorProcess process = running.get(voter).orElseThrow();
    process.end();
    System.out.println(transcript(process));
    running.set(voter, Optional.empty());
  }

  void replace(int voter, Version version) {
    end(voter);
    start(voter, version);
    awaitAgreement();
    assertSameIdentity(voter);
  }

  /** A voter that did not read its state directory would have a new ID. */
  void assertSameIdentity(int voter) {
    assertThat(port(voter).sentinel("MYID"))
        .as("ID of voter %d", voter)
        .isEqualTo(identities.get(voter));
  }

  VoterPort port(int voter) {
    return port(addresses.get(voter));
  }

  /** Waits until the voter monitors the group, whether or not it can reach a node. */
  void awaitGroup(int voter) {
    await("group of voter " + voter)
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> !port(voter).master(NAME).isEmpty());
  }

  /**
   * The state of the group as one voter reports it.
   *
   * @param usable the usable voters, including this one
   * @param fit the number of healthy replicas
   */
  private record Report(int port, long epoch, String flags, String usable, long fit) {}

  private static Report report(NodeAddress voter) {
    VoterPort port = port(voter);
    Map<String, String> master = port.master(NAME);
    return new Report(
        Integer.parseInt(master.get("port")),
        Long.parseLong(master.get("config-epoch")),
        master.get("flags"),
        port.sentinel("CKQUORUM", NAME).toString().replaceAll(" usable.*", ""),
        port.ask(j -> j.sentinelReplicas(NAME)).stream()
            .filter(r -> r.get("flags").equals("slave"))
            .filter(r -> r.get("master-link-status").equals("ok"))
            .count());
  }

  /**
   * Waits until all running voters report the actual master, the same epoch, healthy replicas and
   * each other as usable. Returns the epoch.
   */
  long awaitAgreement() {
    long replicas = group.replicas().size();
    List<NodeAddress> all =
        IntStream.range(0, 3)
            .filter(i -> running.get(i).isPresent())
            .mapToObj(addresses::get)
            .toList();
    AtomicLong epoch = new AtomicLong();
    await("agreement on the master")
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              RedisNode master = group.master(); // A stall of the machine can change it.
              Report first = report(all.get(0));
              assertThat(first)
                  .isEqualTo(
                      new Report(
                          master.port(), first.epoch(), "master", "OK " + all.size(), replicas));
              assertThat(all).extracting(VersionedVoters::report).containsOnly(first);
              epoch.set(first.epoch());
            });
    return epoch.get();
  }

  /** Waits until every voter applies {@code copies}, and knows that the replicas have caught up. */
  void awaitCopies() {
    for (NodeAddress voter : addresses) {
      await("copies of " + voter)
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(port(voter).sentinel("COPIES", NAME).toString())
                      .startsWith("[1, ")
                      .contains(Lag.replicaRunIds(group)));
    }
  }

  private String transcript() {
    return running.stream()
        .flatMap(Optional::stream)
        .map(VersionedVoters::transcript)
        .collect(Collectors.joining("\n"));
  }

  private static String transcript(MonitorProcess voter) {
    return voter.address() + ":\n" + String.join("\n", voter.lines());
  }

  @Override
  public void close() {
    running.forEach(r -> r.ifPresent(MonitorProcess::close));
    System.out.println(transcript());
  }
}
