package io.github.jedisfailover.released;

import static java.util.Locale.ROOT;

import io.github.jedisfailover.internal.program.cli.CommandLineModel;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Scripts that call the released command line still work. */
class ReleasedCommandLineTest {
  private final Facts facts = new Facts();

  @Test
  void theCommandLineStaysCompatible() {
    command(CommandLineModel.program());
    CommandLineModel.exitStatuses()
        .forEach((meaning, status) -> facts.add("exit status " + status + " is " + meaning));
    CommandLineModel.variables(
            "status", "-n", "127.0.0.1:1", "--trust-store", "missing", "--key-store", "missing")
        .forEach(variable -> facts.add("variable " + variable));
    CommandLineModel.findings().forEach(finding -> facts.add("finding " + finding));
    ReleasedList.of("command-line").check(facts);
  }

  private void command(CommandSpec command) {
    String name = command.qualifiedName();
    facts.add(name);
    for (OptionSpec option : command.options()) {
      for (String written : option.names()) {
        argument(name, name + " " + written, option);
      }
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      argument(name, name + " argument " + parameter.index(), parameter);
    }
    command.subcommands().values().stream().map(CommandLine::getCommandSpec).forEach(this::command);
  }

  private void argument(String command, String name, ArgSpec argument) {
    if (argument.arity().max() > 0) {
      facts.add(name + " VALUE");
    }
    if (argument.arity().min() == 0) {
      facts.add(name);
    }
    if (argument.completionCandidates() != null) { // these are all permitted values
      argument.completionCandidates().forEach(v -> facts.add(name + " " + v.toLowerCase(ROOT)));
    }
    if (argument.defaultValue() != null) {
      facts.add(name + " is " + argument.defaultValue() + " by default");
    }
    if (argument.required()) {
      facts.demand(name + " has to be given", command);
    } else {
      facts.imply(name + " has to be given");
    }
  }
}
