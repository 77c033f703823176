package io.github.jedisfailover.comparison;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The faults of {@link SingleFaults}. */
enum SingleFault {
  CRASH("The master crashes", false),
  LAG("The master crashes while its replicas lag", false),
  HOST("The master's host is lost", true),
  PARTITION3("A partition isolates the master and one application for 3 s", true),
  PARTITION20("A partition isolates the master and one application for 20 s", true),
  FREEZE("The master is paused until a replica is promoted", false),
  REPLICA("A replica's host is lost", true),
  SWITCHOVER("Switchover", false);

  private final String title;
  private final boolean dropsPackets;

  SingleFault(String title, boolean dropsPackets) {
    this.title = title;
    this.dropsPackets = dropsPackets;
  }

  String title() {
    return title;
  }

  /** Whether the fault needs root and iptables. */
  boolean dropsPackets() {
    return dropsPackets;
  }

  /** Returns when a temporary fault has ended. A server that was killed stays down. */
  void inject(SingleFaultStage stage) throws InterruptedException {
    RedisNode master = stage.group().master();
    List<RedisNode> replicas = stage.group().replicas();
    switch (this) {
      case CRASH -> master.kill();
      case LAG -> crashWithLag(master, replicas);
      case HOST -> stage.loseHost(master);
      case PARTITION3 -> stage.isolateWithFollower(master, Duration.ofSeconds(3));
      case PARTITION20 -> stage.isolateWithFollower(master, Duration.ofSeconds(20));
      case FREEZE -> {
        master.freeze();
        await("a promotion")
            .atMost(Waits.DEFAULT)
            .pollInterval(Duration.ofMillis(10))
            .until(() -> !stage.group().masters().isEmpty());
        master.thaw();
      }
      case REPLICA -> {
        stage.loseHost(replicas.get(0));
        TimeUnit.SECONDS.sleep(5); // The clients detect the loss meanwhile.
      }
      case SWITCHOVER -> stage.switchover();
    }
  }

  private static void crashWithLag(RedisNode master, List<RedisNode> replicas)
      throws InterruptedException {
    replicas.forEach(RedisNode::freeze);
    // The kernel delivers its socket buffers even after the crash, so these writes fill them first.
    String megabyte = "x".repeat(1 << 20);
    for (int i = 0; i < 12; i++) {
      master.command("SET", "ballast", megabyte);
    }
    TimeUnit.MILLISECONDS.sleep(500);
    master.kill();
    replicas.forEach(RedisNode::thaw);
  }
}
