package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.base.runtime.BuildCommit;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.ConsoleLog;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.init.InitCommand;
import io.github.jedisfailover.internal.program.cli.monitor.MonitorCommand;
import io.github.jedisfailover.internal.program.cli.settle.SettleCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line. */
@Command(
    name = "jedis-failover",
    synopsisSubcommandLabel = "COMMAND",
    description = "Inspects and manages a Redis master, its replicas and its monitors.",
    versionProvider = Main.Version.class,
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Exit status:",
      "  0  success, or no problem was found",
      "  1  status, doctor: a problem was found",
      "  2  invalid argument or setting",
      "  3  no node or monitor is reachable, or all reject the credentials",
      "  4  switchover, promote, settle, pause, resume: refused or aborted",
      "  5  internal error",
      "",
      "'jedis-failover COMMAND --help' shows options and examples."
    })
final class Main implements Runnable {
  @Spec private CommandSpec spec;

  private Main() {}

  public static void main(String[] arguments) {
    ConsoleLog.install();
    System.exit(run(new CliEnvironment(Terminal.ofThisProcess(), System.getenv()), arguments));
  }

  /**
   * @return the exit status
   */
  static int run(CliEnvironment around, String... arguments) {
    return commands(around).execute(arguments);
  }

  static CommandLine commands(CliEnvironment around) {
    CommandLine line = new CommandLine(new Main());
    line.addSubcommand(new InitCommand(around));
    line.addSubcommand(new StatusCommand(around));
    line.addSubcommand(new SwitchoverCommand(around));
    line.addSubcommand(new PromoteCommand(around));
    line.addSubcommand(new SettleCommand(around));
    line.addSubcommand(new PauseCommand.Pause(around));
    line.addSubcommand(new PauseCommand.Resume(around));
    line.addSubcommand(new DoctorCommand(around));
    line.addSubcommand(MonitorCommand.create(around));
    line.setOut(around.terminal().out());
    line.setErr(around.terminal().err());
    line.setColorScheme(CommandLine.Help.defaultColorScheme(around.terminal().ansi()));
    line.setUsageHelpWidth(Terminal.WIDTH);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler(Failures::usage);
    line.setExecutionExceptionHandler(Failures::tell);
    return line;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "No command was given. Use init, status, switchover, promote, settle, pause, resume, doctor or monitor.");
  }

  /** From the jar's manifest. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {
        "jedis-failover " + BuildCommit.after(version == null ? "development" : version)
      };
    }
  }
}
