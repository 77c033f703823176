package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/** A client with {@code mayLead: false}, whose user has only an application's permissions. */
@NeedsRedis7("ACL selectors")
class NeverLeadingIT {
  private static final String APPLICATION =
      "on >secret ~* resetchannels &jedis-failover +@read +@write +@transaction +@connection -@dangerous +info +role +publish +eval";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final List<RedisFailoverClient> jobs = new ArrayList<>();

  @AfterEach
  void close() {
    jobs.forEach(RedisFailoverClient::close);
    stage.close();
  }

  private void grant(String... rules) {
    String[] words =
        Stream.concat(Stream.of(("SETUSER job " + APPLICATION).split(" ")), Stream.of(rules))
            .toArray(String[]::new);
    group.nodes().stream().filter(RedisNode::isAlive).forEach(node -> node.command("ACL", words));
  }

  private RedisFailoverClient job(Map<String, ?> settings) {
    jobs.add(
        stage
            .builder()
            .clientConfig(DefaultJedisClientConfig.builder().user("job").password("secret").build())
            .mayLead(false)
            .settings(settings)
            .build());
    return jobs.get(jobs.size() - 1);
  }

  private RedisFailoverClient startLeaderAndGrant(Map<String, ?> settings) {
    RedisFailoverClient leader = stage.client(settings);
    stage.awaitHealthy(leader);
    grant(ElectionChannels.ACL_SELECTOR);
    return leader;
  }

  @Test
  void itFollowsASwitchoverAndACrashWithoutADeniedCommand() {
    RedisFailoverClient leader = startLeaderAndGrant(Map.of());
    RedisFailoverClient job = job(Map.of());
    stage.awaitHealthy(leader, job);
    assertThat(master.command("PUBSUB", "NUMSUB", ElectionChannels.HEARTBEAT))
        .isEqualTo(List.of(ElectionChannels.HEARTBEAT, 1L));

    leader.switchover();
    assertThat(job.incr("runs")).isOne();
    stage.awaitHealthy(leader, job);
    group.awaitReplicated();
    assertThat(group.nodes())
        .allSatisfy(n -> assertThat((List<?>) n.command("ACL", "LOG")).isEmpty());
    RedisNode second = group.master();
    second.kill();
    RedisNode third = group.awaitMasterOtherThan(second);

    eventually().until(() -> Stage.knows(job.topology(), third));
    assertThat(job.incr("runs")).isEqualTo(2);
    assertThatThrownBy(job::switchover).hasMessageContaining("'mayLead' is false");
  }

  @Test
  void withoutALeaderItIsDegradedAndFollowsOnlyAMajority() {
    grant(ElectionChannels.ACL_SELECTOR);
    List<RedisNode> replicas = group.replicas();
    RedisFailoverClient job = job(Map.of());
    assertThat(job.incr("runs")).isOne();
    eventually().until(() -> job.health().reasons().toString().contains("no client leads"));
    assertThat(job.health().status()).hasToString("DEGRADED");
    group.awaitReplicated();

    replicas.get(0).promote();
    eventually().during(Duration.ofSeconds(2)).until(() -> Stage.knows(job.topology(), master));
    replicas.get(1).replicaOf(replicas.get(0));

    eventually().until(() -> Stage.knows(job.topology(), replicas.get(0)));
    assertThat(job.incr("runs")).isEqualTo(2);
    assertThat(group.nodes()).allSatisfy(node -> assertThat(ElectionStage.setting(node)).isEmpty());
  }

  @Test
  void withoutALeaderItKeepsItsMasterButNotARestartedOne() {
    startLeaderAndGrant(Map.of()).close();
    RedisFailoverClient job = job(Map.of("durability", "async"));
    group.replicas().forEach(RedisNode::kill);
    eventually().during(Duration.ofSeconds(2)).until(() -> job.incr("runs") > 0);

    master.empty();
    grant(ElectionChannels.ACL_SELECTOR);

    assertThatThrownBy(() -> job.within(Duration.ofSeconds(2)).incr("runs"))
        .isInstanceOf(MasterUnavailableException.class);
    assertThat(master.command("DBSIZE")).isEqualTo(0L);
  }

  @Test
  void itRaisesTheCopiesOfAnAsyncLeaderWithoutFurtherPermissions() {
    startLeaderAndGrant(Map.of("durability", "async"));
    assertThat(ElectionStage.record(master).copies()).isZero();

    RedisFailoverClient job = job(Map.of());

    assertThat(job.durable().incr("runs")).isOne();
    eventually().until(() -> ElectionStage.record(master).copies() == 1);
    assertThat(group.nodes())
        .allSatisfy(n -> assertThat((List<?>) n.command("ACL", "LOG")).isEmpty());
  }

  @Test
  void startupErrorsNameTheRemedy() {
    RedisFailoverClient leader = stage.client();
    stage.awaitHealthy(leader);
    grant();

    assertThatThrownBy(() -> job(Map.of("mayLead", true))).hasMessageContaining("'mayLead'");
    assertThatThrownBy(() -> job(Map.of())).hasMessageContaining(ElectionChannels.ACL_SELECTOR);
    grant(ElectionChannels.ACL_SELECTOR);
    assertThatThrownBy(() -> job(Map.of("masterName", "other")))
        .hasMessageContaining("belong to the master name");
  }
}
