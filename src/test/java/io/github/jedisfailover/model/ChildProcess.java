package io.github.jedisfailover.model;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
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
import java.util.function.Consumer;

/**
 * A child JVM, which can be stopped while this JVM runs on. Requests and replies are lines on the
 * child's standard streams. The child exits when its input ends, so it does not outlive the test.
 */
final class ChildProcess implements AutoCloseable {
  private static final String DONE = "#done";
  private static final String FAILED = "#failed ";

  private final Process process;
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  ChildProcess(Class<?> main, Scenario scenario, Endpoints endpoints) {
    List<String> command = ChildJvm.command("-Xmx512m");
    command.addAll(List.of(main.getName(), Long.toString(scenario.seed())));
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

  /** Returns the lines that the child prints until it has served the request. */
  List<String> request(String request) {
    List<String> reply = new ArrayList<>();
    try {
      process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      while (!reply.contains(DONE)) {
        String line = lines.poll(4 * Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS);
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

  void whilePaused(Runnable action) {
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

  static Scenario scenarioIn(String... arguments) {
    return Scenario.draw(Long.parseLong(arguments[0]));
  }

  static Endpoints endpointsIn(String... arguments) {
    return Endpoints.fromArguments(List.of(arguments).subList(1, arguments.length));
  }

  /** Runs in the child, and passes the words of each request to the handler. */
  static void serve(Consumer<String[]> handler) throws IOException {
    try (BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      input.lines().forEach(line -> System.out.println(reply(handler, line)));
    }
  }

  private static String reply(Consumer<String[]> handler, String request) {
    try {
      handler.accept(request.split(" "));
      return DONE;
    } catch (RuntimeException e) {
      return FAILED + e.toString().replace('\n', ' ');
    }
  }
}
