package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replicas start with the name of their master, and the leader gives them its address. */
class NameReplacementSimulationTest {
  private static final String ALLOWS = "jedis-failover-rewrite=yes";

  private static void play(int copies, String words, Consumer<Scene> script) {
    Scene.play(
        new Setup(
            3, copies, Scene.DOWN_AFTER, 1, 1, true, true, words, Setup.Naming.REPLICA_OF_NAME),
        s -> {
          linkByName(s);
          script.accept(s);
        });
  }

  private static void linkByName(Scene s) {
    replicas(s).forEach(link -> link.master = s.node(0).name);
  }

  private static Stream<Replication> replicas(Scene s) {
    return Stream.of(s.node(1).replication, s.node(2).replication);
  }

  private static long byAddress(Scene s) {
    return replicas(s).filter(link -> s.node(0).address.equals(link.master)).count();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void namesAreReplacedAtOnceAndOneReplicaAlwaysStaysLinked(int copies) {
    play(
        copies,
        ALLOWS,
        s -> {
          SimClient client = s.startClient();
          s.await("it leads", () -> client.status.leads());
          for (int millis = 0; millis < 1_000; millis++) {
            s.clock.run(1);
            assertThat(replicas(s)).anyMatch(link -> link.up);
          }
          assertThat(byAddress(s)).isEqualTo(2);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ALLOWS + " jedis-failover-rewrite=no"})
  void namesStayWithoutThePermissionToRewrite(String words) {
    play(
        0,
        words,
        s -> {
          s.startLeader();
          s.clock.run(12_000);
          assertThat(byAddress(s)).isZero();
        });
  }

  @Test
  void namesStayUntilAPauseEnds() {
    play(
        0,
        ALLOWS,
        s -> {
          SimClient client = s.startLeader();
          client.feed(new ElectionInput.Operator(1, new Order.Pause(true)));
          s.await("it is answered", () -> !client.answers.isEmpty());
          linkByName(s);
          s.clock.run(15_000);
          assertThat(byAddress(s)).isZero();

          client.feed(new ElectionInput.Operator(2, new Order.Pause(false)));
          s.await("both have the address", () -> byAddress(s) == 2);
        });
  }

  @Test
  void theOnlyLinkIsNotInterrupted() {
    play(
        0,
        ALLOWS,
        s -> {
          s.startLeader();
          s.crash(s.node(2));
          linkByName(s);
          s.clock.run(12_000);
          assertThat(byAddress(s)).isZero();
          s.node(2).start(0);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMasterThatCrashesDuringTheReplacementIsReplaced(int copies) {
    play(
        copies,
        ALLOWS,
        s -> {
          SimClient client = s.startClient();
          s.await("one has the address", () -> byAddress(s) == 1);
          s.crash(s.node(0));
          s.await("a failover", () -> client.hasWritableMaster() && client.master != s.node(0));
          s.node(0).start(0);
        });
  }
}
