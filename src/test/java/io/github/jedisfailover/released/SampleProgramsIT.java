package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.PageCommands;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles the samples below {@link PageCommands#ROOT} against the current code, and runs them.
 * They run in separate JVMs, because the tests have the current samples under the same names.
 * {@code .ci/released-manual} runs this class on the latest release, and the gate does so with the
 * methods whose names begin with {@code quick}.
 */
@Tag("programs")
class SampleProgramsIT {
  private static final String PACKAGE = "io.github.jedisfailover.samples.";
  private static final Path SAMPLES = PageCommands.ROOT.resolve("samples");
  private static final Pattern OPEN = Pattern.compile("guestbook is open: (http://\\S+) ");

  @TempDir private Path directory;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void stop() {
    for (Process process : started) {
      process.destroy(); // The test kit then ends its servers.
      process.onExit().join();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"failover-demo", "guestbook", "spring-boot"})
  void quickCompilation(String sample) throws IOException {
    compile(sample + "/src/main/java");
  }

  @Test
  void quickRunOfTheDropInPrograms() throws Exception {
    Path plain = compile("drop-in/src/main/java");
    Path failover = compile("drop-in/src/main/java", "drop-in/src/failover/java");

    List<String> expected = replies(plain);

    assertThat(expected).isNotEmpty();
    assertThat(replies(failover)).isEqualTo(expected);
  }

  private List<String> replies(Path classes) throws Exception {
    String programs = classes.resolve(PACKAGE.replace('.', '/') + "dropin").toString();
    return run(classes, DropInMain.class.getName(), programs)
        .lines()
        .filter(line -> line.startsWith(DropInMain.REPLIES))
        .toList();
  }

  /** The demo checks its data after the failover, and reports the result in its exit status. */
  @ParameterizedTest
  @ValueSource(strings = {"--quick", "--quick --voters --durable"})
  @Tag("alone") // Its load would disturb other tests.
  void theDemoFindsNothingWrong(String options) throws Exception {
    Path classes = compile("failover-demo/src/main/java");
    // Only the demo of 0.10.0 has this option. The current one waits for a replica without it.
    boolean hasOption =
        Files.readString(SAMPLES.resolve("failover-demo/README.md")).contains("--durable");
    String arguments = hasOption ? options : options.replace(" --durable", "");

    assertThat(run(classes, PACKAGE + "demo.FailoverDemo", arguments.split(" ")))
        .contains("PASS")
        .doesNotContain("FAIL");
  }

  @Test
  void theGuestbookTakesAnEntry() throws Exception {
    start(compile("guestbook/src/main/java"), PACKAGE + "guestbook.GuestbookServer");
    await()
        .atMost(Waits.JVM_START)
        .untilAsserted(() -> assertThat(printed()).containsPattern(OPEN));
    Matcher open = OPEN.matcher(printed());
    assertThat(open.find()).isTrue();
    HttpRequest entry =
        HttpRequest.newBuilder(URI.create(open.group(1) + "entries"))
            .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"Ada\", \"text\": \"Hello\"}"))
            .build();

    HttpResponse<String> newest =
        HttpClient.newHttpClient().send(entry, HttpResponse.BodyHandlers.ofString());

    assertThat(newest.statusCode()).as(newest.body()).isEqualTo(201);
    assertThat(newest.body()).contains("Ada", "Hello");
  }

  /** Returns the directory of the classes. A later folder replaces the files of an earlier one. */
  private Path compile(String... folders) throws IOException {
    Map<Path, String> sources = new TreeMap<>();
    for (String folder : folders) {
      Path top = SAMPLES.resolve(folder);
      try (Stream<Path> files = Files.walk(top)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(file -> sources.put(top.relativize(file), file.toString()));
      }
    }
    Path classes = Files.createTempDirectory(directory, "classes");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-cp", ChildJvm.classPath(), "-d", classes.toString()));
    arguments.addAll(sources.values());
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    return classes;
  }

  private String run(Path classes, String main, String... arguments) throws Exception {
    Process process = start(classes, main, arguments);
    boolean ended = process.waitFor(Waits.JVM_START.toSeconds(), TimeUnit.SECONDS);
    assertThat(ended && process.exitValue() == 0).as(printed()).isTrue();
    return printed();
  }

  private Process start(Path classes, String main, String... arguments) throws IOException {
    List<String> command =
        ChildJvm.commandWith(classes + File.pathSeparator + ChildJvm.classPath(), "-Xmx512m");
    command.add(main);
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    started.add(process);
    return process;
  }

  private String printed() throws IOException {
    return Files.readString(directory.resolve("output"));
  }
}
