package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NamedGroup;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Runs clients of either version against one group, and checks the outcome of their calls. */
final class VersionedClients implements AutoCloseable {
  private final RedisServers servers;
  private final Supplier<RedisGroup> group;
  private final boolean durable;
  private final BiFunction<Version, Path, LoadProcess> launcher;
  private final List<LoadProcess> running = new ArrayList<>();
  private final Set<String> acknowledged = new HashSet<>();
  private int started;

  /** Without voters, the clients use node election. */
  VersionedClients(RedisServers servers, RedisGroup group, boolean durable, NodeAddress... voters) {
    this.servers = servers;
    this.group = () -> group;
    this.durable = durable;
    launcher =
        (version, directory) ->
            new LoadProcess(version, group.addresses(), voters, directory, durable);
  }

  /** The clients use node election, and know the nodes by their host names. */
  VersionedClients(RedisServers servers, NamedGroup pods, boolean durable) {
    this.servers = servers;
    this.group = pods::group;
    this.durable = durable;
    launcher =
        (version, directory) ->
            new LoadProcess(
                version, pods.names(), new NodeAddress[0], directory, durable, pods.jvmOptions());
  }

  RedisGroup group() {
    return group.get();
  }

  LoadProcess start(Version version) {
    Path directory = servers.scratch("client-" + started++);
    LoadProcess client = launcher.apply(version, directory);
    running.add(client);
    return client;
  }

  /** Waits until the master has a new write of every running client. */
  void awaitWrites() {
    RedisNode master = group().master();
    String before = master.command("LLEN", LoadMain.WRITES).toString();
    await("writes of " + running)
        .atMost(Waits.JVM_START)
        .until(
            () -> {
              String fresh = master.command("LRANGE", LoadMain.WRITES, before, "-1").toString();
              return running.stream().map(LoadProcess::prefix).allMatch(fresh::contains);
            });
  }

  /**
   * Stops a client that ran through at most this number of master crashes, and checks its calls.
   */
  void stop(LoadProcess client, int crashes) throws IOException {
    List<LoadProcess.Calls> results = client.end();
    running.remove(client);
    List<String> messages = client.unknownOutcomes();
    assertThat(results).extracting(LoadProcess.Calls::kind).containsExactly("writes", "reads");
    for (LoadProcess.Calls calls : results) {
      System.out.println("[rolling] " + client + ": " + calls);
      assertThat(calls.failures()).as("failed calls").isEqualTo("[]");
      assertThat(calls.unknown())
          .as("unknown outcomes, which only writes in flight at a crash may have: %s", messages)
          .isLessThanOrEqualTo(calls.kind().equals("reads") ? 0 : crashes * LoadMain.WRITERS);
    }
    // The release's default does not wait for a replica.
    if (durable || client.version() == Version.PRESENT) {
      acknowledged.addAll(client.acknowledged());
    }
  }

  /**
   * Checks that no write was applied twice, and that no acknowledged write of a stopped client was
   * lost. The release's writes count only if they used {@code durable()}.
   */
  void checkWrites() {
    List<?> written = (List<?>) group().master().command("LRANGE", LoadMain.WRITES, "0", "-1");
    System.out.printf("[rolling] The master has %d writes%n", written.size());
    Set<?> distinct = new HashSet<>(written);
    assertThat(distinct).as("distinct writes").hasSameSizeAs(written);
    assertThat(group().nodes()).as("markers").anyMatch(node -> node.calls("pexpireat") > 0);
    assertThat(acknowledged).as("acknowledged writes").isNotEmpty();
    assertThat(acknowledged.stream().filter(value -> !distinct.contains(value)))
        .as("acknowledged writes that were lost")
        .isEmpty();
  }

  @Override
  public void close() {
    running.forEach(LoadProcess::close);
  }
}
