package io.github.jedisfailover.internal.program.cli.console;

import java.util.Map;

/** What a command has of its process. */
public record CliEnvironment(Terminal terminal, Map<String, String> environment) {
  /** Without the environment, which has passwords. */
  @Override
  public String toString() {
    return "CliEnvironment";
  }
}
