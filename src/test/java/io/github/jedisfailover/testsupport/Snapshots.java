package io.github.jedisfailover.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;

/** Saves the data of a monitored node. On a busy disk, a blocking SAVE would cause a failover. */
public final class Snapshots {
  private Snapshots() {}

  /** Saves in the background, and waits until the snapshot is on disk. */
  public static void save(RedisNode node) {
    // A master would delete a snapshot that is saved in the second after a synchronization.
    node.command("CONFIG", "SET", "rdb-del-sync-files", "no");
    node.command("BGSAVE");
    await()
        .atMost(Waits.DEFAULT)
        .until(() -> "0".equals(node.info("persistence").get("rdb_bgsave_in_progress")));
    assertThat(node.info("persistence")).containsEntry("rdb_last_bgsave_status", "ok");
  }
}
