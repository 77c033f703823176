package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/** The client with its threads and their models, in this JVM or in a child JVM. */
interface Application extends AutoCloseable {

  /** Waits until the client leads node election. */
  void awaitLead();

  /** Starts the threads with the programs of a phase. */
  void begin(Phase phase, NodeAddress master);

  /** Waits until the threads together have completed this many further steps without a failure. */
  void awaitSteps(int count);

  /** Ends the interrupts, waits until every thread succeeds again, and stops the threads. */
  void end();

  /** Checks the data of the repaired deployment, and returns the violations of the phase. */
  List<Violation> audit(NodeAddress master);

  /** Returns the hits of the client's cache so far, or 0 if it has none. */
  long cacheHits();

  /** Returns how often the client has retried a write that the next master lacked. */
  long absentRetries();

  /** Stops the whole JVM of the application while the action runs. */
  void whilePaused(Runnable action);

  @Override
  void close();
}
