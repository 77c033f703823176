package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.github.jedisfailover.docs.PageCommands.Block;
import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Compiles and runs the complete programs and tests in the documentation, as a reader would. */
@Tag("deploy")
class ProgramsIT {
  private static final int LINES = 15;
  private static final Duration LONGEST = Duration.ofSeconds(15);

  @TempDir private Path directory;

  private static List<Block> with(String text) {
    return PageCommands.blocks().stream()
        .filter(b -> b.name().equals("java") && b.text().contains(text))
        .toList();
  }

  static List<Block> programs() {
    return with("static void main(");
  }

  static List<Block> tests() {
    return with("@WithReplicatedRedis(");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("programs")
  void aProgramContinuesAfterTheMasterIsKilled(Block block) throws Exception {
    List<String> command =
        ChildJvm.commandWith(ChildJvm.classPath() + File.pathSeparator + directory);
    command.add(compiled(block));
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(program.waitFor()).as(said).isZero();
    assertThat(said.lines()).contains("still here");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("tests")
  @Tag("alone") // It asserts elapsed time.
  void aTestIsShortAndPasses(Block block) throws Exception {
    assertThat(block.text().lines().filter(l -> !l.isBlank())).hasSizeLessThanOrEqualTo(LINES);
    String name = compiled(block);

    long begin = System.nanoTime();
    TestExecutionSummary summary = run(name);
    Duration took = Duration.ofNanos(System.nanoTime() - begin);

    assertThat(summary.getFailures()).isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(1);
    assertThat(took).isLessThan(LONGEST);
  }

  private String compiled(Block block) throws Exception {
    assertThat(PageJava.compile(List.of(block), directory).errors()).isEmpty();
    return PageJava.classOf(block);
  }

  private TestExecutionSummary run(String name) throws Exception {
    URL[] compiled = {directory.toUri().toURL()};
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    try (URLClassLoader loader = new URLClassLoader(compiled, getClass().getClassLoader())) {
      LauncherDiscoveryRequest request =
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selectClass(loader.loadClass(name)))
              .build();
      LauncherFactory.create().execute(request, listener);
    }
    return listener.getSummary();
  }
}
