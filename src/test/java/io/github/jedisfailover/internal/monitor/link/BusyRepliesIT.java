package io.github.jedisfailover.internal.monitor.link;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol.Command;

/**
 * Every request reports a script without a {@code PING}, which could wait behind it for longer than
 * {@code downAfter}.
 */
class BusyRepliesIT {
  private static final LinkAccess ACCESS =
      LinkAccess.ofApplication(DefaultJedisClientConfig.builder().build());

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final Target.Redis target = new Target.Redis("orders", node.address());
  private final Connection program = new Connection(node.address().host(), node.port());
  private final DaemonThreads threads = new DaemonThreads("busy");
  private final List<CoreInput> inputs = new CopyOnWriteArrayList<>();

  /** All of these except {@code INFO} tolerate error replies. */
  enum Request {
    INFO(CoreAction.AskInfo::new),
    PERMISSIONS(CoreAction.TryOrders::new),
    DEFAULT_USER(CoreAction.AskDefaultUser::new),
    SAVE_POINTS(CoreAction.AskSavePoints::new),
    UPSTREAM(CoreAction.AskUpstream::new);

    private final Function<Target.Redis, CoreAction.ToLink> action;

    Request(Function<Target.Redis, CoreAction.ToLink> action) {
      this.action = action;
    }
  }

  @AfterEach
  void close() {
    program.close();
    node.kill();
    threads.close();
    servers.close();
  }

  @ParameterizedTest
  @EnumSource
  void aVoterLearnsOfAScriptFromAnyRequest(Request request) {
    LinkTiming timing = LinkTiming.forNode(1_000);
    try (Link link = NodeLink.open(threads, "b".repeat(40), target, ACCESS, timing, inputs::add)) {
      await().until(() -> inputs.contains(new CoreInput.LinkUp(target)));
      startScript();

      link.offer(request.action.apply(target));

      awaitBusy();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderLearnsOfAScriptFromAnyRequest(Request request) {
    try (ElectionLinks links =
        new ElectionLinks(threads, ACCESS, List.of("heartbeats"), false, this::receive)) {
      links.carryOut(new ElectionAction.Connect(1, node.address()));
      links.carryOut(new ElectionAction.Execute(1, new CoreAction.Ping(target)));
      await().until(() -> inputs.contains(new CoreInput.Pong(target, "PONG")));
      startScript();

      links.carryOut(new ElectionAction.Execute(1, request.action.apply(target)));

      awaitBusy();
    }
  }

  private void receive(ElectionInput input) {
    if (input instanceof ElectionInput.FromNode result) {
      inputs.add(result.input());
    }
  }

  private void startScript() {
    node.command("CONFIG", "SET", "lua-time-limit", "1");
    program.sendCommand(Command.EVAL, "while true do end", "0");
    program.getMany(0); // This sends the command without waiting for its reply.
    await().until(() -> node.output().contains("script detected"));
  }

  private void awaitBusy() {
    await().until(() -> inputs.stream().anyMatch(BusyRepliesIT::isBusy));
  }

  private static boolean isBusy(CoreInput input) {
    return input instanceof CoreInput.Pong pong && pong.reply().startsWith("BUSY ");
  }
}
