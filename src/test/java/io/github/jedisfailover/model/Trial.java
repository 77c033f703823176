package io.github.jedisfailover.model;

/**
 * Holds the deployment in one degraded state while clients use it. Unlike a {@link Phase}, a trial
 * orders its events, so it knows which writes each read must see during the fault.
 */
interface Trial {
  /** Causes the fault, checks the calls, and ends the fault. The deployment is healthy at first. */
  void run(TrialRun run);
}
