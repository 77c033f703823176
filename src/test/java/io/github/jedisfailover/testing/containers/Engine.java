package io.github.jedisfailover.testing.containers;

import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import org.junit.jupiter.api.Assumptions;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;

/** Whether tests with containers can run here. */
public final class Engine {
  private Engine() {}

  /** Skips the test, and says why, where there is no engine or no image. */
  public static void assume() {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      skip("no Docker engine answers");
    }
    String image = RedisReplicationContainers.configuredImage();
    try {
      new RemoteDockerImage(DockerImageName.parse(image)).get();
    } catch (Exception e) {
      skip("the image " + image + " cannot be had: " + e.getMessage());
    }
  }

  public static String image() {
    return RedisReplicationContainers.configuredImage();
  }

  /** Returns the command for Docker Compose, or skips the test if it is missing. */
  public static String assumeCompose() {
    SearchPath.assumeInstalled("docker");
    String program = succeeds("docker compose version") ? "docker compose" : "docker-compose";
    Assumptions.assumeTrue(
        succeeds(program + " ls"),
        "Docker Compose 2 or later is not installed"
            + (SearchPath.find("micromamba").isEmpty() ? ", and neither is micromamba" : ""));
    return program;
  }

  private static boolean succeeds(String command) {
    ProcessBuilder process =
        new ProcessBuilder(command.split(" "))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try {
      return process.start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** The reports keep the reason too, but nobody looks there for what did not fail. */
  private static void skip(String reason) {
    System.out.println("Tests with containers are skipped: " + reason);
    Assumptions.abort(reason);
  }
}
