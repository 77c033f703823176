package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.internal.testkit.Signals;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A small JVM that answers requests. Requests, replies and notifications are lines on its standard
 * streams. The JVM exits when its input ends, so it does not outlive its parent. Only one thread
 * may send requests.
 */
public final class ServingJvm implements AutoCloseable {
  private static final String REPLY = "#reply ";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Process process;
  private final Path log;
  private final BlockingQueue<Optional<String>> replies = new LinkedBlockingQueue<>();
  private final Thread reader;
  private boolean frozen;

  /**
   * Starts the JVM without waiting for it.
   *
   * @param launcher the command without the main class, usually from {@link #java}
   * @param log receives the standard error stream
   * @param notifications receives each line of output that is not a reply, on another thread
   */
  public ServingJvm(
      List<String> launcher,
      Class<?> main,
      List<String> arguments,
      Path log,
      Consumer<String> notifications) {
    this.log = log;
    List<String> command = new ArrayList<>(launcher);
    command.add(main.getName());
    command.addAll(arguments);
    try {
      process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + command.get(0), e);
    }
    reader = new Thread(() -> read(notifications), "child-" + process.pid());
    reader.setDaemon(true);
    reader.start();
  }

  /** Returns a command for a JVM that needs little memory and CPU time, with further options. */
  public static List<String> java(String... options) {
    // Without -UsePerfData, a killed JVM would leave a file behind.
    List<String> all = new ArrayList<>(List.of("-Xmx96m", "-XX:-UsePerfData"));
    all.addAll(List.of(options));
    return ChildJvm.command(all.toArray(String[]::new));
  }

  /** Runs in the child: answers each request with one line, and halts when the input ends. */
  public static void serve(UnaryOperator<String> answer) throws IOException {
    try (BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      input.lines().forEach(line -> System.out.println(REPLY + answer.apply(line)));
    }
    Runtime.getRuntime().halt(0);
  }

  private void read(Consumer<String> notifications) {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(REPLY)) {
          replies.add(Optional.of(line.substring(REPLY.length())));
        } else {
          notifications.accept(line);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      replies.add(Optional.empty());
    }
  }

  /** Returns the reply. Throws if the JVM has exited or does not reply within two minutes. */
  public String request(String request) {
    try {
      process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      Optional<String> reply = replies.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      if (reply == null || reply.isEmpty()) {
        throw new IllegalStateException(noReplyTo(request));
      }
      return reply.get();
    } catch (IOException e) {
      throw new IllegalStateException(noReplyTo(request), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(noReplyTo(request), e);
    }
  }

  private String noReplyTo(String request) {
    String problem = "JVM %d did not reply to '%s'. ".formatted(process.pid(), request);
    try {
      String text = Files.readString(log);
      return problem + "Its log ends with:\n" + text.substring(Math.max(0, text.length() - 2_000));
    } catch (IOException e) {
      return problem + e;
    }
  }

  /** Returns the CPU time of the whole JVM since its start. */
  public Duration cpuTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  public void freeze() {
    Signals.freeze(process);
    frozen = true;
  }

  /** Does nothing unless the JVM is frozen. */
  public void thaw() {
    if (frozen && process.isAlive()) {
      Signals.thaw(process);
    }
    frozen = false;
  }

  /** Sends SIGKILL and returns at once. Output that the JVM has written is still delivered. */
  public void kill() {
    process.toHandle().destroyForcibly(); // Process.destroyForcibly would close the streams.
  }

  /** Kills the JVM, and waits until it has exited and all of its output is delivered. */
  @Override
  public void close() {
    kill();
    process.onExit().join();
    try {
      reader.join(PATIENCE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
