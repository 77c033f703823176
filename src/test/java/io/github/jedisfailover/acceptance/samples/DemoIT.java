package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.samples.demo.FailoverDemo;
import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first command of the README, in a process of its own as there. */
@Tag("alone") // its load would disturb the others
@Tag("deploy")
class DemoIT {
  @TempDir Path scratch;

  @Test
  void showsAFailoverAndFindsNothingWrong() throws Exception {
    assertThat(run("--quick"))
        .contains("first acknowledged write on the new master")
        .contains("PASS  no acknowledged write was lost (0)")
        .contains("4 writers and 4 readers borrow a Jedis from asPool()")
        .containsSubsequence(
            "only setting is the addresses of the nodes", "ELECTED this client as the leader")
        .containsPattern("leader +has PROMOTED the replica +\\+promoted-slave")
        .containsPattern("leader +DEMOTES the old master")
        .doesNotContain("down-after", "retry-writes", "voting");
  }

  @Test
  void replacesAHungMasterAfterAShortDownAfter() throws Exception {
    assertThat(run("--quick", "--fault", "stop", "--async"))
        .containsSubsequence(
            "down-after: 1000ms",
            "durability: async",
            "SIGSTOP of the master",
            "The demo sets down-after to 1000 ms",
            "first acknowledged write on the new master",
            "SIGCONT",
            "PASS  the old master rejoined as a replica");
  }

  @Test
  void showsThreeVotersAndLosesNoWrite() throws Exception {
    assertThat(run("--quick", "--voters"))
        .contains("three monitors", "quorum 2 of 3", "ELECTED by a majority")
        .contains("PASS  no acknowledged write was lost (0)");
  }

  private String run(String... options) throws Exception {
    File output = scratch.resolve("output").toFile();
    List<String> command = ChildJvm.command("-Xmx512m");
    command.add(FailoverDemo.class.getName());
    command.addAll(List.of(options));
    Process demo =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
    try {
      assertThat(demo.waitFor(120, TimeUnit.SECONDS)).as("it ends").isTrue();
      assertThat(demo.exitValue()).as(Files.readString(output.toPath())).isZero();
      assertThat(output)
          .content()
          .contains("PASS  nothing was applied twice", "PASS  no read failed (")
          .contains("PASS  no thread is left", "PASS  no server is left")
          .doesNotContain("FAIL");
      return Files.readString(output.toPath());
    } finally {
      demo.destroyForcibly();
    }
  }
}
