package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.testsupport.BuiltJars;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What one call of the command line printed, and its exit status. */
public record Printed(int status, String out, String err) {
  /** The packaged jar, in a process of its own. */
  static Printed byJar(Map<String, String> environment, String... arguments) {
    try {
      return of(start(environment, arguments));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the process has exited. */
  static Printed of(Process process) {
    try {
      process.getOutputStream().close();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      return new Printed(process.exitValue(), out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Still running. */
  static Process start(Map<String, String> environment, String... arguments) throws IOException {
    return builder(environment, arguments).start();
  }

  static ProcessBuilder builder(Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar"));
    command.add(jar().toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return builder;
  }

  public static Path jar() throws IOException {
    return BuiltJars.endingWith("-cli.jar");
  }

  /** In this process, which is quicker. */
  public static Printed here(Map<String, String> environment, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Terminal terminal = new Terminal(new PrintWriter(out), new PrintWriter(err), false, false);
    int status = Main.run(new CliEnvironment(terminal, environment), arguments);
    return new Printed(status, out.toString(), err.toString());
  }

  public static Printed here(String... arguments) {
    return here(Map.of(), arguments);
  }

  public JsonObject json() {
    return JsonParser.parseString(out).getAsJsonObject();
  }

  public Printed ends(int expected) {
    assertThat(status).as("%s", this).isEqualTo(expected);
    return this;
  }

  /**
   * Waits until {@code status} has no finding. A monitor that has just started learns only from its
   * peers' next replies that they can vote.
   */
  public static void awaitFineStatus(String monitor, String group) {
    await().untilAsserted(() -> here("status", "-s", monitor, "-m", group).ends(Exit.FINE));
  }
}
