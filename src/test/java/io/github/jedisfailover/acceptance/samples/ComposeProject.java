package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.containers.Engine;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Runs a Compose file in its own subnet, in which the test chooses the addresses. */
final class ComposeProject implements AutoCloseable {
  final String name = "sample-" + UUID.randomUUID();

  /** The variables for Compose, which apply from the next command on. */
  final Map<String, String> environment = new HashMap<>();

  /** The command that runs Compose on this machine. */
  final String program;

  /** RFC 2544 reserves this range for tests. */
  private final String subnet = "198.18." + ThreadLocalRandom.current().nextInt(256) + ".";

  private final Map<String, Map<String, Object>> overrides = new HashMap<>();
  private final Path directory;
  private final Path overrideFile;

  /** Skips the test if Docker or Compose is missing. */
  ComposeProject(Path file, Path directory) {
    Engine.assume();
    this.directory = directory;
    overrideFile = directory.resolve("override.json");
    program = Engine.assumeCompose();
    environment.put("COMPOSE_PROJECT_NAME", name);
    environment.put("COMPOSE_FILE", file.toAbsolutePath() + ":" + overrideFile);
  }

  void override(String service, String key, Object value) throws IOException {
    overrides.computeIfAbsent(service, s -> new HashMap<>()).put(key, value);
    Object network = Map.of("ipam", Map.of("config", List.of(Map.of("subnet", subnet + "0/24"))));
    Files.writeString(
        overrideFile,
        new Gson().toJson(Map.of("services", overrides, "networks", Map.of("default", network))));
  }

  /** Sets the last byte of the address of the service's next container. */
  void place(String service, int address) throws IOException {
    override(service, "networks", Map.of("default", Map.of("ipv4_address", subnet + address)));
    // Otherwise Docker forwards the names of stopped containers to the machine's DNS server.
    override(service, "dns", List.of("127.0.0.1"));
  }

  /** The host's address in the containers' network. */
  String gateway() {
    return subnet + 1;
  }

  String container(String service) {
    return name + "-" + service + "-1";
  }

  String log(String service) {
    return run("docker logs " + container(service));
  }

  String compose(String arguments) {
    return run(program + " " + arguments);
  }

  void run(DocumentedCommand command, Map<String, String> places)
      throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(places);
    all.put("docker compose", program);
    command.run(all, environment);
  }

  /** Returns the output of a shell command, which must succeed. */
  String run(String command) {
    Result result = execute(command);
    assertThat(result.status()).as("%s%n%s", command, result.output()).isZero();
    return result.output();
  }

  boolean succeeds(String command) {
    return execute(command).status() == 0;
  }

  private record Result(int status, String output) {}

  private Result execute(String command) {
    try {
      Path output = Files.createTempFile(directory, "output", ".txt");
      ProcessBuilder builder = new ProcessBuilder("sh", "-c", "exec " + command);
      builder.environment().putAll(environment);
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      process
          .onExit()
          .completeOnTimeout(process, 2 * Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS)
          .join();
      return new Result(
          process.destroyForcibly().onExit().join().exitValue(), Files.readString(output).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies the containers' logs to the test's output, and removes everything. */
  @Override
  public void close() {
    execute(program + " logs --no-color")
        .output()
        .lines()
        .filter(line -> !line.contains("\tat "))
        .forEach(System.out::println);
    compose("down --volumes --timeout 0");
  }
}
