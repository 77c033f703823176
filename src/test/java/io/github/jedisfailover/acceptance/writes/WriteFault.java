package io.github.jedisfailover.acceptance.writes;

import static io.github.jedisfailover.acceptance.writes.ObservedWrite.KEY;
import static org.assertj.core.api.Assertions.assertThat;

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

  /** The master crashes before it reads the sent write. A transaction has not sent EXEC yet. */
  CRASH_BEFORE {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      write.holdAt(KEY);
      assertLengths(stage, 0, 0);
      stage.crashDuring(write.call());
    }
  },

  /** The master applies the write, and crashes before it replicates it or replies. */
  CRASH_LOST {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAtCommit();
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

  /** The master replicates the write and replies, but crashes before it replies to WAIT. */
  CRASH_IN_WAIT {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      write.holdAt("WAIT");
      stage.awaitReplicated();
      assertLengths(stage, 1, 1);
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

  /**
   * The user may not run WAIT from the first write on. A client multiplexes no replicated write
   * before WAIT has succeeded, so only {@link #WAIT_REVOKED} reaches that connection.
   */
  WAIT_DENIED {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      stage.permitWait(false);
      if (write.isReplicated()) {
        write.start();
        assertWaitRefused(stage, write);
      } else {
        resume(write.holdAt(KEY));
        Waits.resultOf(write.call());
        assertThat(stage.proxy.exchanges("WAIT")).isEmpty();
      }
    }
  },

  /** The user loses the permission for WAIT while the write is in flight. */
  WAIT_REVOKED {
    @Override
    void strike(WriteStage stage, ObservedWrite write) throws Exception {
      Breakpoint held = write.holdAt(KEY);
      stage.permitWait(false);
      resume(held);
      assertWaitRefused(stage, write);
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

  private static void assertWaitRefused(WriteStage stage, ObservedWrite write) throws Exception {
    Waits.resultOf(write.call());
    assertThat(stage.proxy.exchanges("WAIT")).anyMatch(wait -> wait.reply().startsWith("-NOPERM"));
  }
}
