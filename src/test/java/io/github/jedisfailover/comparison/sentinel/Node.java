package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.internal.testkit.Signals;
import io.github.jedisfailover.internal.testkit.TempDirs;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A server with Redis' default configuration, its data volume and its configuration file. */
final class Node {
  private final String name;
  private final Workspace workspace;
  private final List<String> initialOptions;
  private final boolean hasConfigFile;
  private final List<String> commandLineOptions = new ArrayList<>();
  private Path program;
  private int port;
  private volatile Process process;

  /**
   * Creates a node that is not running yet.
   *
   * @param options lines of {@code redis.conf}
   * @param hasConfigFile whether the options are in a file, which {@code CONFIG REWRITE} changes
   */
  Node(
      String name, Workspace workspace, Path program, List<String> options, boolean hasConfigFile) {
    this.name = name;
    this.workspace = workspace;
    this.program = program;
    this.initialOptions = List.copyOf(options);
    this.hasConfigFile = hasConfigFile;
    this.port = workspace.freePort();
    if (hasConfigFile) {
      restoreConfigFile();
    } else {
      commandLineOptions.addAll(options);
    }
  }

  int port() {
    return port;
  }

  NodeAddress address() {
    return new NodeAddress(RedisServers.LOOPBACK, port);
  }

  boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** Starts the server and waits until it has loaded its data. */
  void start() {
    workspace.log("start " + this);
    try {
      process =
          new ProcessBuilder(commandLine())
              .redirectErrorStream(true)
              .redirectOutput(Redirect.appendTo(workspace.logFile(name).toFile()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Waiting.forStaging(this + " to start", () -> !isRunning() || "0".equals(info("loading")));
    if (!isRunning()) {
      throw new IllegalStateException(this + " did not start; see " + workspace.logFile(name));
    }
  }

  private List<String> commandLine() {
    List<String> words = new ArrayList<>(List.of(program.toString()));
    if (hasConfigFile) {
      words.add(configFile().toString());
    }
    words.addAll(List.of("--bind", RedisServers.LOOPBACK, "--port", String.valueOf(port)));
    words.addAll(List.of("--dir", volume().toString()));
    for (String option : commandLineOptions) {
      for (String word : ("--" + option).split(" ")) {
        words.add(word.replace("\"", ""));
      }
    }
    return words;
  }

  /** Shuts the server down with SIGTERM, as a service manager does. */
  void stop() {
    workspace.log("stop " + this);
    // A server ignores the signal while it writes its first append-only file.
    Waiting.forStaging(
        this + " to shut down",
        () -> {
          process.destroy();
          return Waiting.atMost(Duration.ofSeconds(1), () -> !isRunning());
        });
  }

  /** Ends the server with SIGKILL, if it is running. */
  void kill() {
    if (isRunning()) {
      workspace.log("kill " + this);
      Signals.kill(process);
    }
  }

  void restart() {
    stop();
    start();
  }

  /** Restarts the server with another executable. */
  void upgrade(Path newProgram) {
    program = newProgram;
    restart();
  }

  /** Gives a stopped server another port. */
  void changeAddress() {
    port = workspace.freePort();
  }

  /** Adds an option, written as in {@code redis.conf}, to the command line of later starts. */
  void addCommandLineOption(String option) {
    commandLineOptions.add(option);
  }

  /** Discards the changes that {@code CONFIG REWRITE} has made. */
  void restoreConfigFile() {
    Workspace.write(configFile(), initialOptions);
  }

  void deleteData() {
    TempDirs.delete(volume());
  }

  void copyDataFrom(Node source) {
    Workspace.copy(source.volume(), volume());
  }

  private Path volume() {
    return workspace.directory(name + "-data");
  }

  private Path configFile() {
    return workspace.directory(name).resolve("redis.conf");
  }

  Object command(String command, String... arguments) {
    return Commands.send(port, command, arguments);
  }

  void configure(String option, String value) {
    workspace.log("CONFIG SET " + option + " '" + value + "' on " + this);
    command("CONFIG", "SET", option, value);
  }

  /** Returns a field of {@code INFO}, or an empty string if the server does not report it. */
  String info(String field) {
    return info().getOrDefault(field, "");
  }

  private Map<String, String> info() {
    Map<String, String> fields = new HashMap<>();
    for (String line : command("INFO").toString().split("\r\n")) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return fields;
  }

  boolean isMaster() {
    return isRunning() && "master".equals(info("role"));
  }

  /** Returns whether this server has a working replication link to the given master. */
  boolean replicatesFrom(Node master) {
    Map<String, String> info = info();
    return String.valueOf(master.port).equals(info.get("master_port"))
        && "up".equals(info.get("master_link_status"));
  }

  long offset() {
    return Long.parseLong(info("master_repl_offset"));
  }

  /** Returns whether the append-only file, if there is one, contains all executed writes. */
  boolean hasFlushedAof() {
    Map<String, String> info = info();
    return List.of("aof_buffer_length", "aof_rewrite_in_progress", "aof_rewrite_scheduled").stream()
        .allMatch(field -> "0".equals(info.getOrDefault(field, "0")));
  }

  /** Returns the values of the given keys. The value of a missing key is {@code null}. */
  Map<String, String> read(List<String> keys) {
    List<?> values = (List<?>) command("MGET", keys.toArray(String[]::new));
    Map<String, String> data = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      data.put(keys.get(i), (String) values.get(i));
    }
    return data;
  }

  @Override
  public String toString() {
    return name + " (port " + port + ")";
  }
}
