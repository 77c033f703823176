package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.acceptance.reads.ParitySamples.Sample;
import io.github.jedisfailover.acceptance.reads.ReplyDifference.Replies;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.internal.client.routing.CommandClassifier;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;

/**
 * Compares the replies of a master and its replicas for every command that the client routes to
 * replicas. One replica has received the {@link ParityWorkload} as a stream of commands, and the
 * other by a full synchronization. {@link ReplyDifference} lists the permitted differences.
 */
class ReplyParityIT {
  private static final Map<ReplyDifference, Set<String>> SEEN =
      new EnumMap<>(ReplyDifference.class);

  private static final List<ParityNode> CONNECTIONS = new ArrayList<>();

  private static RedisServers servers;
  private static RedisGroup group;
  private static ParityNode master;
  private static List<ParityNode> replicas;
  private static ParityNode scratch;
  private static Set<String> keys;

  /** Redis 6.2 replicates relative TTLs, so keys expire later on a replica by up to this time. */
  private static long expiryDelayMillis;

  private final List<String> failures = new ArrayList<>();

  @BeforeAll
  static void runWorkload() {
    servers = RedisServers.open();
    RedisGroup first = servers.group(1);
    RedisNode masterNode = first.master();
    RedisNode streamed = first.replicas().get(0);
    master = connect("master", masterNode);
    long start = System.currentTimeMillis();
    ParityWorkload workload = new ParityWorkload(master);
    workload.write();
    keys = workload.keys();

    RedisNode loaded = servers.start();
    loaded.replicaOf(masterNode);
    group = new RedisGroup(List.of(masterNode, streamed, loaded));
    group.awaitInSync(masterNode);
    group.awaitReplicated();
    expiryDelayMillis = master.isAtLeast("7") ? 0 : System.currentTimeMillis() - start;
    assertThat(masterNode.info("stats")).containsEntry("sync_full", "2");

    replicas =
        List.of(
            connect("replica that received the commands", streamed),
            connect("replica that loaded a snapshot", loaded));
    replicas.forEach(replica -> replica.send("PFCOUNT counted-on-replicas"));
    scratch = connect("scratch server", servers.start());
  }

  private static ParityNode connect(String name, RedisNode node) {
    ParityNode connection = new ParityNode(name, node);
    CONNECTIONS.add(connection);
    return connection;
  }

  @AfterAll
  static void stopServers() {
    SEEN.forEach(
        (reason, commands) -> System.out.println("Differs by " + reason + ": " + commands));
    try {
      CONNECTIONS.forEach(ParityNode::close);
    } finally {
      servers.close();
    }
  }

  @Test
  void everyCommandThatGoesToReplicasHasASample() {
    List<Sample> samples = samplesForReplicas();
    List<String> routed =
        master.commands().stream()
            .filter(name -> goesToReplicas(List.of(name.split("\\|"))))
            .toList();
    System.out.printf(
        "%s: %d commands go to replicas, and have %d samples%n",
        servers.binary().version(), routed.size(), samples.size());
    assertThat(routed).hasSizeGreaterThan(60);
    assertThat(routed)
        .as("commands without a sample")
        .filteredOn(name -> samples.stream().noneMatch(sample -> sample.invokes(name)))
        .isEmpty();
  }

  @Test
  void repliesDifferOnlyForTheListedReasons() {
    for (Sample sample : samplesForReplicas()) {
      boolean foundData = false;
      for (List<String> words : sample.invocations(keys)) {
        Object reply = compare(words, sample.difference());
        if (reply instanceof ParityNode.ErrorReply error) {
          failures.add(words + " is rejected: " + error.text());
        }
        foundData |= hasData(reply);
      }
      if (!foundData) {
        failures.add(sample.line() + " returns no data, so it compares nothing");
      }
      awaitReplicas();
    }
    assertThat(failures).isEmpty();
  }

  /** Only the master deletes expired data. Until it does, a replica must hide them itself. */
  @Test
  void expiredDataThatTheMasterStillHoldsCauseNoUnlistedDifference() {
    master.send("DEBUG SET-ACTIVE-EXPIRE 0");
    try {
      samplesForReplicas().forEach(this::compareOnExpiredData);
    } finally {
      master.send("DEBUG SET-ACTIVE-EXPIRE 1");
    }
    assertThat(failures).isEmpty();
  }

  @Test
  void theClientRepeatsAReadOnOneNodeIfItsOrderDependsOnTheProcess() {
    try (RedisFailoverClient client = client()) {
      assertThat(samplesForReplicas())
          .filteredOn(
              sample -> sample.difference() == ReplyDifference.ORDER || sample.invokes("DUMP"))
          .isNotEmpty()
          .allSatisfy(
              sample ->
                  assertThat(nodesThatServe(client, withUnequalReplies(sample)))
                      .as(sample.line())
                      .hasSize(1));
    }
  }

  @Test
  void theClientReadsTheStateOfConsumerGroupsFromTheMaster() {
    try (RedisFailoverClient client = client()) {
      assertThat(ParitySamples.all())
          .filteredOn(sample -> sample.invokes("XPENDING") || sample.invokes("XINFO"))
          .isNotEmpty()
          .allSatisfy(
              sample ->
                  assertThat(nodesThatServe(client, sample.words()))
                      .as(sample.line())
                      .containsExactly(group.master()));
    }
  }

  private void compareOnExpiredData(Sample sample) {
    boolean countsExpiredKey = sample.invokes("PFCOUNT") && !master.isAtLeast("7");
    ReplyDifference forKey = countsExpiredKey ? ReplyDifference.EXPIRED_DATA : sample.difference();
    String kind = sample.kind().equals("key") ? "hash" : sample.kind();
    keys.stream()
        .filter(key -> key.startsWith(kind + ":") && master.send("EXISTS " + key).equals(1L))
        .findFirst()
        .ifPresent(key -> compareOnCopy(sample, key, "PEXPIRE %s 1", forKey));

    if (sample.kind().equals("hash") && master.has("HPEXPIRE")) {
      ReplyDifference forFields =
          sample.invokes("HRANDFIELD") ? ReplyDifference.EXPIRED_DATA : sample.difference();
      for (String key : List.of("hash:small", "hash:large")) {
        compareOnCopy(sample, key, "HPEXPIRE %s 1 FIELDS 4 f1 f3 f5 f7", forFields);
      }
    }
  }

  private void compareOnCopy(Sample sample, String key, String expire, ReplyDifference permitted) {
    String copy = ReplyDifference.OVERDUE + key;
    master.send(List.of("RESTORE", copy, "0", (String) master.send("DUMP " + key)));
    master.send(expire.formatted(copy));
    awaitReplicas();
    long expiry = System.currentTimeMillis() + 1;
    await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > expiry);
    compare(sample.on(copy), permitted);
    master.send("DEL " + copy);
    awaitReplicas();
  }

  /**
   * Returns the master's reply. The master is read last, because a read there can change the data
   * of all nodes, which would hide a difference.
   */
  private Object compare(List<String> words, ReplyDifference permitted) {
    long start = System.currentTimeMillis();
    List<Object> ofReplicas = replicas.stream().map(replica -> replica.replyTo(words)).toList();
    Object ofMaster = master.replyTo(words);
    long elapsed = System.currentTimeMillis() - start + expiryDelayMillis;
    for (int i = 0; i < replicas.size(); i++) {
      Object ofReplica = ofReplicas.get(i);
      if (!Objects.equals(ofReplica, ofMaster)) {
        try {
          permitted.check(new Replies(words, ofReplica, ofMaster, elapsed, master, scratch));
          SEEN.computeIfAbsent(permitted, any -> new TreeSet<>()).add(words.get(0));
        } catch (AssertionError | ClassCastException e) {
          failures.add(
              "%s on the %s (permitted difference: %s): %.600s%n"
                  .formatted(words, replicas.get(i), permitted, e.getMessage()));
        }
      }
    }
    return ofMaster;
  }

  private static List<String> withUnequalReplies(Sample sample) {
    return sample.invocations(keys).stream()
        .filter(words -> !replicas.get(0).send(words).equals(replicas.get(1).send(words)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(sample.line() + " has one order on both replicas"));
  }

  /** With eventual consistency, no read goes to the master because of a replica's offset. */
  private static RedisFailoverClient client() {
    List<RedisNode> nodes = group.nodes();
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .source(HandFedSource.of(nodes.get(0), nodes.get(1), nodes.get(2)))
        .consistency(Consistency.EVENTUAL)
        .build();
  }

  private static List<RedisNode> nodesThatServe(RedisFailoverClient client, List<String> words) {
    group.nodes().forEach(node -> node.command("CONFIG", "RESETSTAT"));
    for (int i = 0; i < 4; i++) {
      client.executeCommand(ParityNode.command(words));
    }
    String statistic = "cmdstat_" + words.get(0).toLowerCase(Locale.ROOT) + "(\\|.*)?";
    return group.nodes().stream()
        .filter(
            node -> node.info("commandstats").keySet().stream().anyMatch(s -> s.matches(statistic)))
        .toList();
  }

  private static void awaitReplicas() {
    assertThat(master.send("WAIT 2 " + Waits.DEFAULT.toMillis())).isEqualTo(2L);
  }

  /** Zero and negative numbers are what commands return for a missing key, element or TTL. */
  private static boolean hasData(Object reply) {
    if (reply instanceof List<?> elements) {
      return elements.stream().anyMatch(ReplyParityIT::hasData);
    }
    return reply instanceof Long number ? number > 0 : reply != null && !reply.equals("");
  }

  private static List<Sample> samplesForReplicas() {
    return ParitySamples.all().stream()
        .filter(sample -> sample.runsOn(master) && goesToReplicas(sample.words()))
        .toList();
  }

  private static boolean goesToReplicas(List<String> words) {
    CommandArguments command = ParityNode.command(words);
    return CommandClassifier.classify(command) == CommandIntent.ANY_NODE
        && !CommandTraits.has(command, CommandTraits.Trait.UNREPLICATED_READ);
  }
}
