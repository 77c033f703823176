package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.doctor.Rule;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;

/** Exposes the structure of the command line to tests in other packages. */
public final class CommandLineModel {
  private CommandLineModel() {}

  /** Returns the top-level command with its subcommands. */
  public static CommandSpec program() {
    return Main.commands(new CliEnvironment(nowhere(), Map.of())).getCommandSpec();
  }

  /** Returns the exit statuses, keyed by their meaning. */
  public static Map<String, Integer> exitStatuses() {
    return Map.of(
        "fine", Exit.FINE,
        "findings", Exit.FINDINGS,
        "wrong use", Exit.USAGE,
        "unreachable", Exit.UNREACHABLE,
        "refused", Exit.REFUSED,
        "defect", Exit.DEFECT);
  }

  /** Returns the finding codes of {@code doctor}, as used in its output and by {@code --ignore}. */
  public static List<String> findings() {
    return Arrays.stream(Rule.values()).map(Rule::code).toList();
  }

  /** Returns the environment variables that an invocation reads. */
  public static Set<String> variables(String... arguments) {
    Asked asked = new Asked();
    Main.run(new CliEnvironment(nowhere(), asked), arguments);
    Terminal.mayColour(asked);
    return asked.names;
  }

  private static Terminal nowhere() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return new Terminal(nowhere, nowhere, false, false);
  }

  /** An empty environment that records which names are looked up. */
  private static final class Asked extends AbstractMap<String, String> {
    private final Set<String> names = new TreeSet<>();

    @Override
    public String get(Object name) {
      names.add((String) name);
      return null;
    }

    @Override
    public boolean containsKey(Object name) {
      names.add((String) name);
      return false;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
      return Set.of();
    }
  }
}
