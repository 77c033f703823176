package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;

/**
 * Three nodes, each behind a {@link CommandProxy}, and a client. The nodes become the master in
 * turn. No timeout expires unless the test sets it.
 */
final class RetryStage implements AutoCloseable {
  /** The list that the observed write appends to, so that its length counts the applications. */
  static final String KEY = "orders";

  static final String OTHER_KEY = "other";
  static final String PREFIX = "jedis-failover-sent-";

  private final FaultStage faults = new FaultStage();
  private final List<RedisNode> nodes = List.of(faults.master, faults.one, faults.two);
  private final List<CommandProxy> proxies =
      nodes.stream().map(node -> new CommandProxy(node.address())).toList();
  private final RetryCounts counts = new RetryCounts();
  private int masterIndex;
  private boolean hasReplicas = true;
  private RetryPath path;
  private RedisFailoverClient client;

  /** Opens a client, and sends no write. The stage uses and closes the latest client. */
  RedisFailoverClient open(RetryPath writePath, Consumer<RedisFailoverClient.Builder> more) {
    path = writePath;
    faults.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    announceMaster();
    client =
        faults.client(
            builder ->
                more.accept(
                    builder
                        .sharedConnections(
                            path.isMultiplexed() ? SharedConnections.ALL : SharedConnections.OFF)
                        .readFrom(ReadFrom.MASTER)
                        .metrics(counts)));
    return client;
  }

  RedisFailoverClient open(RetryPath writePath) {
    return open(writePath, builder -> {});
  }

  RedisFailoverClient openWarm(RetryPath writePath, Consumer<RedisFailoverClient.Builder> more) {
    open(writePath, more);
    warmUp();
    return client;
  }

  RedisFailoverClient openWarm(RetryPath writePath) {
    return openWarm(writePath, builder -> {});
  }

  /** Writes another key, so that the path has its connection and all nodes have the marker key. */
  void warmUp() {
    if (path.isMultiplexed()) {
      counts.sharing().repeatUntilShared(() -> append(OTHER_KEY));
    } else {
      append(OTHER_KEY);
    }
    awaitReplicated();
  }

  long append(String key) {
    return path.append(client, key);
  }

  RedisNode master() {
    return nodes.get(masterIndex);
  }

  RedisNode successor() {
    return nodes.get(masterIndex + 1);
  }

  CommandProxy proxy() {
    return proxies.get(masterIndex);
  }

  CommandProxy successorProxy() {
    return proxies.get(masterIndex + 1);
  }

  Callers callers() {
    return faults.callers;
  }

  List<String> retryReasons() {
    return counts.reasons();
  }

  int parkedCalls() {
    return counts.parkedCalls();
  }

  void configure(String setting, String value) {
    master().command("CONFIG", "SET", setting, value);
  }

  /** Applies these ACL rules, which spaces separate, on all nodes. */
  void setUser(String name, String rules) {
    nodes.forEach(node -> node.command("ACL", ("SETUSER " + name + " " + rules).split(" ")));
  }

  /** Lets the client access the keys of the test, but no marker key. */
  void denyMarkerKeys() {
    setUser("default", "resetkeys ~" + KEY + "* ~" + OTHER_KEY);
  }

  List<String> markerKeys() {
    return Stream.of(Markers.DATABASE, 0)
        .flatMap(database -> Markers.in(database, master(), Markers.PATTERN).stream())
        .toList();
  }

  /** Runs a command in the usual database of the marker keys. */
  static Object amongMarkers(RedisNode node, String name, String... arguments) {
    return Markers.command(Markers.DATABASE, node, name, arguments);
  }

  String markerKey() {
    List<String> keys = markerKeys();
    assertThat(keys).as("the marker keys").hasSize(1);
    return keys.get(0);
  }

  /** Waits for the nodes that replicate from the master. */
  void awaitReplicated() {
    List<RedisNode> attached =
        nodes.stream()
            .filter(
                node ->
                    node.equals(master()) || node.isAlive() && node.isReplicaOf(master().address()))
            .toList();
    new RedisGroup(attached).awaitReplicated();
  }

  /**
   * Promotes the successor unannounced, so that no other node receives the master's next writes.
   */
  void stopReplication() {
    awaitReplicated();
    promoteSuccessor();
  }

  /** Detaches the replicas, and hides them from the next client. */
  void removeReplicas() {
    stopReplication();
    hasReplicas = false;
  }

  private void promoteSuccessor() {
    successor().promote();
    nodes.subList(masterIndex + 2, nodes.size()).forEach(node -> node.replicaOf(successor()));
  }

  Future<Long> startWrite() {
    return callers().submit(() -> append(KEY));
  }

  /** Starts a call, and lets it run up to the command with this word, whose reply is withheld. */
  <T> Future<T> runUnanswered(String word, Callable<T> call) throws Exception {
    Breakpoint held = proxy().breakAt(word);
    Future<T> started = callers().submit(call);
    assertThat(held.execute()).as("the withheld reply").doesNotStartWith("-");
    return started;
  }

  Future<Long> writeUnanswered() throws Exception {
    return runUnanswered(path.isTransaction() ? "EXEC" : KEY, () -> append(KEY));
  }

  /** Runs a call on the master alone, which crashes instead of answering the given command. */
  <T> Future<T> lose(String word, Callable<T> call) throws Exception {
    stopReplication();
    Future<T> started = runUnanswered(word, call);
    failOver(started);
    return started;
  }

  Future<Long> loseWrite() throws Exception {
    return lose(path.isTransaction() ? "EXEC" : KEY, () -> append(KEY));
  }

  /** Kills the master, and waits until the client has read all that it will get from there. */
  void crash(Future<?> call) {
    faults.source.hints.clear();
    master().kill();
    proxy().close();
    await("the client to notice the crash")
        .pollDelay(Duration.ZERO)
        .until(() -> call.isDone() || faults.source.hints.contains(proxy().address()));
  }

  void failOver(Future<?> call) {
    crash(call);
    replaceMaster();
  }

  void replaceMaster() {
    promoteSuccessor();
    announceSuccessor();
  }

  /** Directs the client to the successor, and changes no node. */
  void announceSuccessor() {
    masterIndex++;
    announceMaster();
  }

  private void announceMaster() {
    Stream<NodeView> replicas =
        nodes.stream()
            .skip(hasReplicas ? masterIndex + 1L : nodes.size())
            .map(node -> NodeView.replica(node.address()));
    faults.source.say(
        Stream.concat(Stream.of(NodeView.master(proxy().address())), replicas).toList());
  }

  long length(String key) {
    return (Long) master().command("LLEN", key);
  }

  void assertRetriedOnce(Future<Long> call) throws Exception {
    assertThat(Waits.resultOf(call)).as("the reply").isEqualTo(1);
    assertThat(length(KEY)).as("applications of the write").isEqualTo(1);
    assertThat(retryReasons()).contains("absent");
  }

  /** Checks the data first, so that a write that was applied twice is reported as such. */
  void assertUnknown(Future<?> call, long applications) {
    Throwable failure = catchThrowable(() -> Waits.resultOf(call));
    assertThat(length(KEY)).as("applications of the write").isEqualTo(applications);
    assertThat(failure).as("the call's failure").isInstanceOf(ExecutionException.class);
    Throwable thrown = failure.getCause();
    while (thrown instanceof DataAccessException && thrown.getCause() != null) {
      thrown = thrown.getCause();
    }
    assertThat(thrown).isInstanceOf(OutcomeUnknownException.class);
  }

  @Override
  public void close() {
    try (faults) {
      if (client != null) {
        client.close();
      }
      proxies.forEach(CommandProxy::close);
    }
  }
}
