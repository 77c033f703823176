package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.docs.PageCommands.Block;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts the configurations of the introductory pages unchanged, on one or three hosts with the
 * documented addresses and ports. If the example has replicas, the master is then killed.
 */
@Tag("programs")
class ExamplesIT {
  private static final List<Path> FIRST_PAGES =
      Stream.of(
              "README.md",
              "src/site/markdown/getting-started.md",
              "src/site/markdown/migration.md",
              "src/site/markdown/reference/client-types.md",
              "src/site/markdown/voters.md")
          .map(Path::of)
          .toList();

  /** Matches examples that find the master through a local monitor, node election or Sentinels. */
  private static final Pattern STARTS =
      Pattern.compile("nodes[:(]|listen=auto|sentinels\\(|JedisSentinelPool\\(");

  private static final String PASSWORD = "secret";
  private static final String PASSWORD_OPTIONS = "--requirepass secret --masterauth secret";
  private static final Pattern WROTE = Pattern.compile("wrote (\\d+) ");
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String SENTINEL =
      "port 26379\nsentinel monitor mymaster 10.0.0.1 6379 2\n"
          + "sentinel down-after-milliseconds mymaster 1000\n";

  private static final List<TinyHost> REDIS = new ArrayList<>();
  private static final List<TinyHost> APPLICATION = new ArrayList<>();
  private static TinyNetwork network;
  private static RedisServers files;
  private static int example;

  private final List<TinyProgram> programs = new ArrayList<>();
  private Path directory;

  @BeforeAll
  static void connect() throws IOException {
    String missing = TinyNetwork.missing();
    assumeTrue(missing.isEmpty(), missing);
    files = RedisServers.open();
    network = TinyNetwork.open();
    for (int i = 1; i <= 3; i++) {
      REDIS.add(network.host("redis" + i, "10.0.0." + i));
      APPLICATION.add(network.host("application" + i, "10.0.1." + i));
    }
  }

  @AfterAll
  static void disconnect() {
    if (network != null) {
      network.close();
      files.close();
    }
  }

  @AfterEach
  void stop() {
    programs.forEach(TinyProgram::kill);
  }

  static Stream<Block> groups() {
    return examples().stream().filter(b -> !hasOneServer(b));
  }

  static Stream<Block> singleServers() {
    return examples().stream().filter(ExamplesIT::hasOneServer);
  }

  private static boolean hasOneServer(Block block) {
    return block.text().contains("localhost") && !block.text().contains("localhost:6380");
  }

  private static List<Block> examples() {
    return PageCommands.blocks().stream()
        .filter(b -> FIRST_PAGES.contains(b.page()) && b.name().matches("java|yaml"))
        .filter(b -> STARTS.matcher(b.text()).find())
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("singleServers")
  void writesToOneServer(Block block) throws Exception {
    directory = files.scratch("example-" + example++);
    serversOfThePage(block, 1);
    application(block, mainClass(block), APPLICATION.get(0)).awaitPrinted(WROTE.pattern());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groups")
  void survivesTheDeathOfItsMaster(Block block) throws Exception {
    directory = files.scratch("example-" + example++);
    boolean oneMachine = block.text().contains("localhost");
    TinyProgram master = oneMachine ? serversOfThePage(block, 3) : servers(block.text());
    List<TinyHost> hosts =
        block.text().contains("10.0.1.") ? APPLICATION : List.of(APPLICATION.get(0));
    String main = mainClass(block);
    List<TinyProgram> applications = new ArrayList<>();
    for (TinyHost host : hosts) {
      applications.add(application(block, main, host));
    }
    int voters = block.text().matches("(?s).*(monitors|sentinels|voters)(: |=|\\().*") ? 3 : 0;

    applications.forEach(a -> a.awaitPrinted("by " + voters + " voters"));

    master.kill();
    for (TinyProgram application : applications) {
      long before = written(application);
      await("it writes again")
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(written(application))
                      .as(application::printed)
                      .isGreaterThan(before + 5));
      assertThat(application.process().isAlive()).isTrue();
    }
  }

  @Test
  void aReplicaServesAboutHalfOfTheReads() throws Exception {
    SearchPath.assumeInstalled("redis-cli");
    Block block =
        examples().stream().filter(b -> b.text().contains("redis.get(")).findFirst().orElseThrow();
    directory = files.scratch("example-" + example++);
    serversOfThePage(block, 3);
    application(block, mainClass(block), APPLICATION.get(0)).awaitPrinted(WROTE.pattern());

    DocumentedCommand statistics =
        DocumentedCommand.of(ExamplesIT.class).stream()
            .filter(command -> command.text().startsWith("redis-cli"))
            .findFirst()
            .orElseThrow();
    assertThat(APPLICATION.get(0).sh(statistics.text())).containsPattern(statistics.prints());
  }

  private static long written(TinyProgram application) {
    Matcher wrote = WROTE.matcher(application.printed());
    long last = 0;
    while (wrote.find()) {
      last = Long.parseLong(wrote.group(1));
    }
    return last;
  }

  /** Starts the servers with the documented commands, and returns the first one, the master. */
  private TinyProgram serversOfThePage(Block block, int count) throws IOException {
    String options = "";
    if (block.text().contains(".password(")) {
      assertThat(PageCommands.read(block.page())).contains(PASSWORD_OPTIONS);
      options = " " + PASSWORD_OPTIONS;
    }
    for (DocumentedCommand command : DocumentedCommand.of(ExamplesIT.class).subList(0, count)) {
      TinyProgram server =
          run(APPLICATION.get(0), "server" + programs.size(), command.text() + options);
      server.awaitPrinted(command.prints().pattern());
    }
    awaitReplicas();
    return programs.get(0);
  }

  /** Redis delays the initial sync by 5 s, and a replica without it cannot be promoted. */
  private void awaitReplicas() {
    programs.stream().skip(1).forEach(replica -> replica.awaitPrinted("Finished with success"));
  }

  private TinyProgram servers(String text) throws IOException {
    for (TinyHost host : REDIS) {
      String of = host == REDIS.get(0) ? "" : " --replicaof 10.0.0.1 6379";
      run(host, host.address(), "redis-server --port 6379 --protected-mode no" + of)
          .awaitPrinted("Ready to accept|Finished with success");
    }
    awaitReplicas();
    if (text.contains("0.1:26379")) {
      List<TinyProgram> sentinels = new ArrayList<>();
      for (TinyHost host : REDIS) {
        Path sentinel = Files.createDirectories(directory.resolve("sentinel" + host.address()));
        Files.writeString(sentinel.resolve("sentinel.conf"), SENTINEL);
        String home = sentinel.getFileName().toString();
        sentinels.add(run(host, home, "redis-server sentinel.conf --sentinel"));
      }
      sentinels.forEach(s -> s.awaitPrinted("(?s)(\\+sentinel .*){2}"));
    }
    return programs.get(0);
  }

  /** Compiles a Java example once for all hosts. It writes through its pool, if it has one. */
  private String mainClass(Block block) throws IOException {
    String writing = Writing.class.getName();
    if (block.name().equals("yaml")) {
      return writing;
    }
    String variables =
        Stream.of("pool", "redis")
            .filter(name -> block.text().contains(" " + name + " = "))
            .collect(Collectors.joining(", "));
    return PageJava.program(block, writing + ".on(" + variables + ");", classes());
  }

  private Path classes() throws IOException {
    return Files.createDirectories(directory.resolve("classes"));
  }

  /** Starts the example on a host, with a private and empty {@code /var/lib}. */
  private TinyProgram application(Block block, String main, TinyHost host) throws IOException {
    Path home = Files.createDirectories(directory.resolve(host.address()));
    host.mount(Files.createDirectories(home.resolve("lib")), "/var/lib");
    if (block.name().equals("yaml")) {
      Files.writeString(home.resolve("application.yml"), block.text());
    }
    String classPath = ChildJvm.classPath() + File.pathSeparator + classes();
    List<String> java = ChildJvm.commandWith(classPath, "-Xmx128m", "-Dha.log=INFO");
    return run(host, host.address(), String.join(" ", java) + " " + main);
  }

  private TinyProgram run(TinyHost host, String name, String command) throws IOException {
    Path home = Files.createDirectories(directory.resolve(name));
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    Collections.replaceAll(words, "redis-server", files.binary().path().toString());
    TinyProgram program =
        host.start(home, home.toString(), Map.of("REDIS_PASSWORD", PASSWORD), words);
    programs.add(program);
    return program;
  }
}
