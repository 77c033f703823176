package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bug report can tell builds with the same version number apart. */
class BuildCommitIT {
  private static String commit;

  @BeforeAll
  static void askGit() throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder("sh", "-c", "git --git-dir=.git rev-parse --short=8 HEAD").start();
    try (BufferedReader output = git.inputReader()) {
      commit = git.waitFor() == 0 ? output.readLine() : "unknown";
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-cli", "-sentinel"})
  void eachManifestNamesTheCommit(String classifier) throws IOException {
    String file =
        "target/jedis-failover-" + System.getProperty("build.version") + classifier + ".jar";
    try (JarFile jar = new JarFile(file)) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Build-Commit"))
          .isIn(commit, commit + "-dirty");
    }
  }

  @Test
  void theCommandLineNamesTheCommit() {
    assertThat(Printed.byJar(Map.of(), "--version").ends(Exit.FINE).out())
        .contains("(commit " + commit);
  }

  @Test
  void theDumpNamesTheCommit() {
    try (ElectionStage stage = new ElectionStage(0)) {
      assertThat(stage.client().dump()).contains("(commit " + commit);
    }
  }
}
