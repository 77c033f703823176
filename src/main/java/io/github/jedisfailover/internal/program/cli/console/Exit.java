package io.github.jedisfailover.internal.program.cli.console;

/** Exit statuses, as the documentation lists them. */
public final class Exit {
  public static final int FINE = 0;
  public static final int FINDINGS = 1;
  public static final int USAGE = 2;
  public static final int UNREACHABLE = 3;
  public static final int REFUSED = 4;
  public static final int DEFECT = 5;

  private Exit() {}
}
