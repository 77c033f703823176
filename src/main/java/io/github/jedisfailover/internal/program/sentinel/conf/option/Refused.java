package io.github.jedisfailover.internal.program.sentinel.conf.option;

/** Why one line is wrong; its reader adds where it stands. */
public final class Refused extends Exception {
  private static final long serialVersionUID = 1L;

  public Refused(String reason) {
    super(reason, null, false, false);
  }
}
