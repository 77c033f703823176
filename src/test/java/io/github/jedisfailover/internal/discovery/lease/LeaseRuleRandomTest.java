package io.github.jedisfailover.internal.discovery.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates random partitions and delays between a master, its voters and a client. While the
 * client holds a lease, no quorum may mark the master as down. A failure reports its seed.
 */
@Tag("random")
class LeaseRuleRandomTest {
  private static final int SEEDS = 400;
  private static final int STEPS = 600;
  private static final long STEP_MILLIS = 10;
  private static final NodeAddress MASTER = new NodeAddress("h", 1);

  @Test
  void noQuorumMarksTheMasterDownDuringALease() {
    AtomicLong leases = new AtomicLong();
    AtomicLong downs = new AtomicLong();
    Seeds.Range seeds =
        Seeds.fuzz(SEEDS)
            .run(
                seed -> {
                  World world = new World(new Random(seed));
                  for (int i = 0; i < STEPS; i++) {
                    world.step();
                    boolean leased = world.leased();
                    boolean down =
                        world.voters.stream().filter(v -> v.callsDown).count() >= world.quorum;
                    assertThat(leased && down).as("step %s", i).isFalse();
                    leases.addAndGet(leased ? 1 : 0);
                    downs.addAndGet(down ? 1 : 0);
                  }
                });
    seeds.checkFrom(
        SEEDS,
        n -> {
          assertThat(leases.get()).as("steps with a lease").isGreaterThan(n * STEPS / 5);
          assertThat(downs.get()).as("steps with a quorum").isGreaterThan(n * STEPS / 20);
        });
  }

  private static final class World {
    private final Random random;
    private final List<Voter> voters = new ArrayList<>();
    private final int quorum;
    private final long downAfter;
    private long now;

    World(Random random) {
      this.random = random;
      int count = 1 + random.nextInt(5);
      quorum = 1 + random.nextInt(count);
      downAfter = 100 + random.nextInt(900);
      for (int i = 0; i < count; i++) {
        voters.add(new Voter());
      }
    }

    void step() {
      now += STEP_MILLIS;
      voters.forEach(Voter::step);
    }

    boolean leased() {
      List<TimedVoterStatus> all =
          voters.stream().filter(v -> v.heard != null).map(v -> v.heard).toList();
      return LeaseRule.until(MASTER, all, voters.size(), nanos(now)) > nanos(now);
    }

    /** Models a voter's view of the master and the client's queries to that voter. */
    private final class Voter {
      private boolean seesMaster = true;
      private boolean heardByClient = true;
      private long pingAt = random.nextInt(200);
      private long unansweredSince = -1;
      private boolean callsDown;
      private long askedAt = -1;
      private long speaksAt;
      private long arrivesAt;
      private VoterStatus word;
      private TimedVoterStatus heard;

      void step() {
        seesMaster ^= random.nextInt(120) == 0;
        heardByClient ^= random.nextInt(120) == 0;
        if (now >= pingAt) {
          pingAt = now + downAfter / 3;
          unansweredSince = unansweredSince < 0 ? now : unansweredSince;
        }
        if (seesMaster) {
          unansweredSince = -1;
        }
        callsDown = silence() > downAfter;
        converse();
      }

      private long silence() {
        return unansweredSince < 0 ? 0 : now - unansweredSince;
      }

      private void converse() {
        if (askedAt < 0) {
          askedAt = now;
          speaksAt = now + random.nextInt(80);
          arrivesAt = speaksAt + random.nextInt(80);
          word = null;
        }
        if (word == null && now >= speaksAt) {
          List<String> flags = callsDown ? List.of("s_down", "master") : List.of("master");
          word =
              new VoterStatus(
                  MASTER,
                  flags,
                  "",
                  silence(),
                  downAfter,
                  0,
                  0,
                  quorum,
                  voters.size(),
                  WritePromise.NONE,
                  false,
                  Set.of());
        }
        if (now >= arrivesAt) {
          if (heardByClient && word != null) {
            heard = TimedVoterStatus.after(heard, word, nanos(askedAt), nanos(now));
          }
          askedAt = -1;
        }
      }
    }
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
