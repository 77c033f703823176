package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * A master behind a {@link CommandProxy}, its successor, and clients whose topology the test sets.
 * No timeout expires, and the replication stream holds only what the clients cause.
 */
final class WriteStage implements AutoCloseable {
  final RedisNode master;
  final RedisNode successor;
  final CommandProxy proxy;

  private final RedisGroup group;
  private final HandFedSource source = new HandFedSource();
  private final Callers callers = new Callers();
  private final List<Runnable> closers = new ArrayList<>();

  /** Starts both nodes. They run until the caller closes the servers. */
  WriteStage(RedisServers servers) {
    group = servers.group(1);
    master = group.nodes().get(0);
    successor = group.nodes().get(1);
    master.command("CONFIG", "SET", "repl-ping-replica-period", "3600");
    proxy = new CommandProxy(master.address());
    source.promise = new WritePromise(1, "");
    source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    source.say(List.of(NodeView.master(proxy.address()), NodeView.replica(successor.address())));
  }

  /** Opens a client that this stage closes. A stage supports one client or one pool. */
  RedisFailoverClient client(Durability durability, Consumer<RedisFailoverClient.Builder> more) {
    RedisFailoverClient.Builder builder =
        RedisFailoverClient.builder()
            .nodes(proxy.address(), successor.address())
            .source(source)
            .clientConfig(FaultStage.CONNECTIONS)
            .callTimeout(Waits.NEVER_EXPIRES)
            .copyTimeout(Waits.DEFAULT)
            .durability(durability);
    more.accept(builder);
    RedisFailoverClient client = builder.build();
    closers.add(client::close);
    return client;
  }

  RedisFailoverClient client(Durability durability) {
    return client(durability, builder -> {});
  }

  JedisFailoverPool pool(Durability durability) {
    return pool(durability, builder -> {});
  }

  JedisFailoverPool pool(Durability durability, Consumer<JedisFailoverPool.Builder> more) {
    JedisFailoverPool.Builder builder =
        JedisFailoverPool.builder()
            .nodes(proxy.address(), successor.address())
            .source(source)
            .clientConfig(FaultStage.CONNECTIONS)
            .callTimeout(Waits.NEVER_EXPIRES)
            .copyTimeout(Waits.DEFAULT)
            .durability(durability);
    more.accept(builder);
    JedisFailoverPool pool = builder.build();
    closers.add(pool::close);
    return pool;
  }

  <T> Future<T> start(Callable<T> call) {
    return callers.submit(call);
  }

  void permitInfo(boolean permitted) {
    master.command("ACL", "SETUSER", "default", permitted ? "+info" : "-info");
  }

  void awaitReplicated() {
    group.awaitReplicated();
  }

  /**
   * Demotes the master while it is sent the held command, and checks that it refuses that command.
   * The client learns of the successor only after it has read the refusal.
   */
  void demoteAt(Breakpoint command, Future<?> call) throws Exception {
    command.awaitRequest();
    awaitReplicated();
    successor.promote();
    master.replicaOf(successor);
    group.awaitInSync(successor);
    assertThat(command.execute()).startsWith("-").contains("READONLY");
    source.hints.clear();
    command.deliverReply();
    announceSuccessorOnceNoticed(call);
  }

  /**
   * Kills the master and promotes the successor. The old master returns as a replica, so that
   * replicated writes can be acknowledged again.
   */
  void crashDuring(Future<?> call) {
    source.hints.clear();
    master.kill();
    proxy.close();
    successor.promote();
    master.startAsReplicaOf(successor);
    announceSuccessorOnceNoticed(call);
  }

  /** An earlier announcement could close the connection before the client has read its replies. */
  private void announceSuccessorOnceNoticed(Future<?> call) {
    await("the client to notice the fault")
        .pollDelay(Duration.ZERO)
        .until(() -> call.isDone() || source.hints.contains(proxy.address()));
    source.say(successor, master);
  }

  /** Returns the length of a list on the node that is the master now. */
  long survivingLength(String key) {
    return (Long) group.master().command("LLEN", key);
  }

  @Override
  public void close() {
    callers.close();
    closers.forEach(Runnable::run);
    proxy.close();
  }
}
