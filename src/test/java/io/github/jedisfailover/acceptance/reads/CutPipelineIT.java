package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Response;

/** A connection to a replica breaks in the middle of a pipeline of reads. */
@NeedsRedis7("a pause of the replication stream")
class CutPipelineIT {

  @Test
  void theRepliesOfAReplicaThatIsBehindAreDiscarded() throws Exception {
    try (FaultStage stage = new FaultStage();
        CommandProxy proxy = new CommandProxy(stage.one.address())) {
      stage.source.say(
          List.of(
              NodeView.master(stage.master.address()),
              NodeView.replica(proxy.address()),
              NodeView.replica(stage.two.address())));
      try (RedisFailoverClient redis =
          stage.client(b -> b.sharedConnections(SharedConnections.OFF))) {
        redis.set("token", "valid");
        stage.syncReplicas();
        stage.one.command("CLIENT", "PAUSE", "600000", "WRITE");
        redis.set("token", "revoked");
        CommandProxy.Breakpoint cut = proxy.breakAt("other");
        cut.disconnect();

        await()
            .pollInSameThread()
            .until(
                () -> {
                  assertThat(readToken(redis)).isEqualTo("revoked");
                  return cut.isReached();
                });
      }
    }
  }

  private static String readToken(RedisFailoverClient redis) {
    try (FailoverPipeline pipeline = redis.pipelined()) {
      Response<String> token = pipeline.get("token");
      pipeline.get("other");
      pipeline.sync();
      return token.get();
    }
  }
}
