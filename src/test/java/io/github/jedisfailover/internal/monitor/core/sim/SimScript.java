package io.github.jedisfailover.internal.monitor.core.sim;

/**
 * A script or function that blocks a simulated node. The node is silent until its busy threshold,
 * and then replies {@code BUSY}.
 *
 * @param killable false if the script has written
 */
public record SimScript(long startedAt, boolean function, boolean killable) {
  public static final String OK = "OK";
  public static final String NOT_BUSY = "NOTBUSY No scripts in execution right now.";

  public String busyReply() {
    return "BUSY Redis is busy running a script. You can only call %s KILL or SHUTDOWN NOSAVE."
        .formatted(function ? "FUNCTION" : "SCRIPT");
  }

  /** The script ends if the reply is {@link #OK}. */
  public String replyToKill(boolean functionKill) {
    if (!killable) {
      return "UNKILLABLE Sorry the script already executed write commands against the dataset.";
    }
    return functionKill == function ? OK : busyReply();
  }
}
