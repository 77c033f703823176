package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;

/** The application's credentials provider blocks or fails while a participant connects. */
class ElectionLinksIT {
  private static final String PASSWORD = "secret";
  private static final List<String> CHANNELS = List.of("heartbeats");

  private final RedisServers servers = RedisServers.open(Access.password(PASSWORD));
  private final NodeAddress node = servers.start().address();
  private final List<ElectionInput> inputs = new CopyOnWriteArrayList<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void close() {
    released.complete(null);
    servers.close();
  }

  @Test
  void aBlockedProviderOccupiesALimitedNumberOfThreads() {
    int limit = ElectionLinks.MAX_LINKS_PER_NODE;
    try (DaemonThreads threads = new DaemonThreads("blocked");
        ElectionLinks links =
            new ElectionLinks(threads, access(released::join), CHANNELS, false, inputs::add)) {
      for (int link = 1; link <= limit; link++) {
        links.carryOut(new ElectionAction.Connect(link, node));
        await().until(calls::get, Integer.valueOf(link)::equals);
        links.carryOut(new ElectionAction.Close(link));
      }

      links.carryOut(new ElectionAction.Connect(limit + 1, node));
      assertThat(inputs).singleElement().asString().contains("credentials provider");

      released.complete(null);
      await().until(() -> inputs.size() == limit + 1);
      assertThat(calls).hasValue(limit);
      links.carryOut(new ElectionAction.Connect(limit + 2, node));
      links.carryOut(new ElectionAction.Send(limit + 2, List.of(List.of("PING"))));
      await().until(() -> inputs.contains(new ElectionInput.Replies(limit + 2, List.of("PONG"))));
    }
  }

  @Test
  void aSubscriptionRetriesAfterTheProviderHasThrown() {
    LinkAccess access =
        access(
            () -> {
              if (calls.get() == 1) {
                throw new IllegalStateException("The secret is unavailable");
              }
            });
    try (DaemonThreads threads = new DaemonThreads("throwing");
        ElectionLinks links = new ElectionLinks(threads, access, CHANNELS, false, inputs::add)) {
      links.carryOut(new ElectionAction.Subscribe(Set.of(node)));
      await().until(() -> inputs.contains(new ElectionInput.Subscribed(node, "")));
    }
  }

  @Test
  void aDialNeedsNoCredentials() {
    CoreAction.Dial dial = new CoreAction.Dial(new Target.Redis("orders", node), 1);
    try (DaemonThreads threads = new DaemonThreads("dial");
        ElectionLinks links =
            new ElectionLinks(threads, access(released::join), CHANNELS, true, inputs::add)) {
      links.carryOut(new ElectionAction.Dial(dial, dial.target().address()));
      await().until(() -> !inputs.isEmpty());
    }
    assertThat(inputs)
        .containsExactly(new ElectionInput.Dialed(new CoreInput.Dialed(dial, true, false)));
  }

  private LinkAccess access(Runnable provider) {
    return LinkAccess.ofApplication(
        DefaultJedisClientConfig.builder()
            .credentialsProvider(
                () -> {
                  calls.incrementAndGet();
                  provider.run();
                  return new DefaultRedisCredentials(null, PASSWORD);
                })
            .build());
  }
}
