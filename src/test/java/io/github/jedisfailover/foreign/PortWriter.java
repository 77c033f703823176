package io.github.jedisfailover.foreign;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  private static final String PREDIS_LOOP =
      """
      for ($n = 1; ; $n++, usleep(20000)) {
          try {
              CLIENT
              $redis->set("NAME:$n", '1');
              echo "NAME:$n\\n";
          } catch (Exception $e) {
              echo $e->getMessage(), "\\n";
          }
      }
      """;
  private static final String NODE_LOOP =
      """
      redis.on("error", e => console.log(e.message));
      (async () => {
        for (let n = 1; ; n++) {
          console.log(await redis.set(`NAME:${n}`, 1).then(() => `NAME:${n}`, e => e.message));
          await new Promise(next => setTimeout(next, 20));
        }
      })();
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
  private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong gapNanos = new AtomicLong();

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

  /**
   * Runs the manual's recipe for Predis.
   *
   * @param lasting whether to keep one client, as a worker does, or to create one for each write
   */
  static PortWriter predis(List<NodeAddress> ports, boolean lasting, Path directory)
      throws IOException {
    String client = recipe("php", 1, ports);
    String source =
        "<?php\nerror_reporting(E_ERROR);\nrequire 'Predis/autoload.php';\n"
            + client
            + PREDIS_LOOP.replace("CLIENT", lasting ? "" : client);
    return script(lasting ? "predis-worker" : "predis", "php", source, directory);
  }

  static String predisMissing() {
    return ScriptClient.works(List.of("php", "-r", "require 'Predis/autoload.php';"))
        ? ""
        : "Predis is not installed (Debian: php-predis)";
  }

  /** Runs the manual's recipe for ioredis, which must be in {@code NODE_PATH}. */
  static PortWriter ioredis(List<NodeAddress> ports, Path directory) throws IOException {
    return script("ioredis", "node", recipe("javascript", 0, ports) + NODE_LOOP, directory);
  }

  /** Unlike {@link JavaClient#LETTUCE}, it subscribes to no events. */
  static PortWriter lettuce(List<NodeAddress> ports) {
    String addresses = ports.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
    RedisClient client = RedisClient.create("redis-sentinel://" + addresses + "#mymaster");
    RedisCommands<String, String> commands = client.connect().sync();
    return of("lettuce", new JavaClient.Session(commands::set, commands::get, client::shutdown));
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
              "monitor-" + (char) ('a' + i) + "(\\W+(?:port: )?)26379",
              port.host() + "$1" + port.port());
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
      acknowledge(key);
    } catch (RuntimeException e) {
      complaint = e.toString();
    }
  }

  private void read(Process process) {
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.matches(name + ":\\d+")) {
          acknowledge(line);
        } else {
          complaint = line;
        }
      }
    } catch (IOException e) {
      complaint = e.toString();
    }
  }

  private void acknowledge(String key) {
    long now = System.nanoTime();
    gapNanos.accumulateAndGet(now - lastNanos.getAndSet(now), Math::max);
    acknowledged.add(key);
  }

  /** The longest time without an acknowledged write since the previous call. */
  double takeGapSeconds() {
    return Math.max(gapNanos.getAndSet(0), System.nanoTime() - lastNanos.get()) / 1e9;
  }

  /** The acknowledged keys that this node lacks. */
  Set<String> lostOn(RedisNode node) {
    Set<String> lost = new HashSet<>(acknowledged);
    ((List<?>) node.command("KEYS", keys())).forEach(key -> lost.remove(String.valueOf(key)));
    return lost;
  }

  String name() {
    return name;
  }

  String lastError() {
    return complaint;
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
