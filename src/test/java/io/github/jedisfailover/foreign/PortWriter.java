package io.github.jedisfailover.foreign;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A client that writes one new key after the other, and remembers which were acknowledged. */
@NullMarked
final class PortWriter implements AutoCloseable {
  private static final Path PAGE = Path.of("src/site/markdown/other-clients.md");
  private static final long PACE_MILLIS = 20;

  private static final String PHP_LOOP =
      """
      for ($n = 1; ; $n++, usleep(20000)) {
          try {
              echo master()->set("NAME:$n", '1') ? "NAME:$n" : 'rejected', "\\n";
          } catch (RedisException $e) {
              echo $e->getMessage(), "\\n";
          }
      }
      """;

  private static final String PYTHON_LOOP =
      """
      import itertools, redis, time
      for n in itertools.count(1):
          try:
              master.set(f"NAME:{n}", 1)
              print(f"NAME:{n}", flush=True)
          except redis.RedisError as e:
              print(repr(e), flush=True)
          time.sleep(0.02)
      """;

  private final String name;
  private final Runnable end;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile String complaint = "none";

  private PortWriter(String name, Runnable end) {
    this.name = name;
    this.end = end;
  }

  static PortWriter of(String name, JavaClient.Session session) {
    PortWriter writer = new PortWriter(name, session.end());
    writer.start(() -> writer.write(session));
    return writer;
  }

  /** Runs the manual's recipe for phpredis. */
  static PortWriter php(List<NodeAddress> ports, Path directory) throws IOException {
    return script("phpredis", "php", "<?php\n" + recipe("php", 0, ports) + PHP_LOOP, directory);
  }

  /**
   * Runs one of the manual's recipes for redis-py.
   *
   * @param secure whether to use passwords and TLS, with {@code ca.crt} in the directory
   */
  static PortWriter python(List<NodeAddress> ports, boolean secure, Path directory)
      throws IOException {
    String source =
        recipe("python", secure ? 1 : 0, ports).replace("\"app\"", "\"default\"") + PYTHON_LOOP;
    return script("redis-py", "/usr/bin/python3", source, directory);
  }

  private static String recipe(String language, int index, List<NodeAddress> ports)
      throws IOException {
    String text =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(PAGE))
            .results()
            .toList()
            .get(index)
            .group(1);
    for (int i = 0; i < ports.size(); i++) {
      NodeAddress port = ports.get(i);
      text =
          text.replaceAll(
              "monitor-" + (char) ('a' + i) + "(\\W+)26379", port.host() + "$1" + port.port());
    }
    return text;
  }

  private static PortWriter script(String name, String interpreter, String source, Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve(name), source.replace("NAME:", name + ":"));
    Process process =
        new ProcessBuilder(interpreter, file.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    PortWriter writer = new PortWriter(name, () -> process.destroyForcibly().onExit().join());
    writer.start(() -> writer.read(process));
    return writer;
  }

  private void start(Runnable body) {
    Thread thread = new Thread(body, "writer-" + name);
    thread.setDaemon(true);
    thread.start();
  }

  private void write(JavaClient.Session session) {
    try {
      for (long n = 1; !closed.await(PACE_MILLIS, TimeUnit.MILLISECONDS); n++) {
        write(session, name + ":" + n);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(JavaClient.Session session, String key) {
    try {
      session.write().set(key, "1");
      acknowledged.add(key);
    } catch (RuntimeException e) {
      complaint = e.toString();
    }
  }

  private void read(Process process) {
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.matches(name + ":\\d+")) {
          acknowledged.add(line);
        } else {
          complaint = line;
        }
      }
    } catch (IOException e) {
      complaint = e.toString();
    }
  }

  /** The pattern of this client's keys. */
  String keys() {
    return name + ":*";
  }

  Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  @Override
  public String toString() {
    return name + " (last error: " + complaint + ")";
  }

  @Override
  public void close() {
    closed.countDown();
    end.run();
  }
}
