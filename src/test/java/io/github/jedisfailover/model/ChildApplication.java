package io.github.jedisfailover.model;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs a {@link LocalApplication} in a child JVM, which can be stopped while the monitors run on.
 * Requests and replies are lines on the child's standard streams. The child exits when its input
 * ends, so it does not outlive the test.
 */
final class ChildApplication implements Application {
  private static final String DONE = "#done";
  private static final String FAILED = "#failed ";
  private static final String VIOLATION = "#violation ";

  private final Process process;
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  ChildApplication(Scenario scenario, Endpoints endpoints) {
    List<String> command = ChildJvm.command("-Xmx512m");
    command.addAll(List.of(ChildApplication.class.getName(), Long.toString(scenario.seed())));
    command.addAll(endpoints.toArguments());
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + command.get(0), e);
    }
    Waiting.startDaemon("child-output", this::readOutput);
  }

  private void readOutput() {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      output.lines().forEach(lines::add);
      lines.add(FAILED + "the child JVM has exited");
    } catch (IOException | UncheckedIOException e) {
      lines.add(FAILED + e);
    }
  }

  @Override
  public void begin(Phase phase, NodeAddress master) {
    request("begin " + phase.number() + " " + master);
  }

  @Override
  public void awaitSteps(int count) {
    request("steps " + count);
  }

  @Override
  public void end() {
    request("end");
  }

  @Override
  public List<Violation> audit(NodeAddress master) {
    return request("audit " + master).stream()
        .filter(line -> line.startsWith(VIOLATION))
        .map(line -> Violation.fromLine(line.substring(VIOLATION.length())))
        .toList();
  }

  private List<String> request(String request) {
    List<String> reply = new ArrayList<>();
    try {
      process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      while (!reply.contains(DONE)) {
        String line = lines.poll(4 * Waiting.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (line == null || line.startsWith(FAILED)) {
          throw new IllegalStateException(request + " in the child JVM: " + line + " " + reply);
        }
        reply.add(line);
      }
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException("the child JVM has exited: " + lines, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted during " + request, e);
    }
  }

  @Override
  public void whilePaused(Runnable action) {
    signal("-STOP");
    try {
      action.run();
    } finally {
      signal("-CONT");
    }
  }

  private void signal(String name) {
    try {
      Process kill = new ProcessBuilder("kill", name, Long.toString(process.pid())).start();
      if (kill.onExit().join().exitValue() != 0) {
        throw new IllegalStateException("kill " + name + " failed for the child JVM");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run kill", e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /**
   * Serves the requests of the parent.
   *
   * @param arguments the seed, followed by the endpoints
   */
  public static void main(String... arguments) throws IOException {
    Scenario scenario = Scenario.draw(Long.parseLong(arguments[0]));
    Endpoints endpoints = Endpoints.fromArguments(List.of(arguments).subList(1, arguments.length));
    try (Application application = new LocalApplication(scenario, endpoints);
        BufferedReader input =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      input
          .lines()
          .forEach(line -> System.out.println(serve(scenario, application, line.split(" "))));
    }
  }

  private static String serve(Scenario scenario, Application application, String... words) {
    try {
      switch (words[0]) {
        case "begin" ->
            application.begin(
                scenario.phases().get(Integer.parseInt(words[1])), NodeAddress.parse(words[2]));
        case "steps" -> application.awaitSteps(Integer.parseInt(words[1]));
        case "end" -> application.end();
        case "audit" ->
            application
                .audit(NodeAddress.parse(words[1]))
                .forEach(v -> System.out.println(VIOLATION + v.toLine()));
        default -> throw new IllegalArgumentException("unknown request " + words[0]);
      }
      return DONE;
    } catch (RuntimeException e) {
      return FAILED + e.toString().replace('\n', ' ');
    }
  }
}
