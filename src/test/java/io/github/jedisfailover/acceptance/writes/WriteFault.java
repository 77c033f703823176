package io.github.jedisfailover.acceptance.writes;

import static io.github.jedisfailover.acceptance.writes.ObservedWrite.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.testsupport.Waits;

/** The single faults that a write can meet. Each starts the write, and checks that it was hit. */
enum WriteFault {
  /** The master is demoted, and refuses the write. */
  DEMOTION {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAt(KEY);
      stage.demoteAt(held, write.call());
    }
  },

  /**
   * The master crashes before it reads the sent write. A pooled transaction has not sent EXEC yet.
   */
  CRASH_BEFORE {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      write.holdAt(KEY);
      stage.awaitReplicated();
      assertLengths(stage, 0, 0);
      stage.crashDuring(write.call());
    }
  },

  /** The master applies the write, and crashes before it replicates it or replies. */
  CRASH_LOST {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAtCommit();
      stage.awaitReplicated();
      stage.successor.promote(); // This ends the replication.
      held.execute();
      assertLengths(stage, 1, 0);
      stage.crashDuring(write.call());
    }
  },

  /** The master applies and replicates the write, and crashes before it replies. */
  CRASH_KEPT {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      write.holdAtCommit().execute();
      stage.awaitReplicated();
      assertLengths(stage, 1, 1);
      stage.crashDuring(write.call());
    }
  },

  /** The master replies, but crashes before it replicates the write or its marker. */
  CRASH_UNCONFIRMED {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      write.warmUp();
      stage.successor.promote();
      write.start();
      await().until(() -> stage.master.command("LLEN", KEY).equals(1L));
      assertLengths(stage, 1, 0);
      stage.crashDuring(write.call());
    }
  },

  /** The master applies the write and stays the master, but the connection breaks. */
  LOST_REPLY {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAtCommit();
      assertThat(held.execute()).endsWith(":1\r\n");
      held.disconnect();
    }
  },

  /** The user loses the permission for INFO while the write is in flight. */
  INFO_REVOKED {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAt(KEY);
      stage.permitInfo(false);
      resume(held);
      Waits.resultOf(write.call());
      stage.permitInfo(true);
    }
  };

  abstract void strike(WriteStage stage, ObservedWrite write) throws Exception;

  private static void resume(Breakpoint held) throws Exception {
    held.execute();
    held.deliverReply();
  }

  private static void assertLengths(WriteStage stage, long atMaster, long atSuccessor) {
    assertThat(stage.master.command("LLEN", KEY)).as("at the master").isEqualTo(atMaster);
    assertThat(stage.successor.command("LLEN", KEY)).as("at the successor").isEqualTo(atSuccessor);
  }
}
