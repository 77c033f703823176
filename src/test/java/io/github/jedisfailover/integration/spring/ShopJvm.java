package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A JVM that runs instances of the application in {@code src/migration}. */
final class ShopJvm implements AutoCloseable {
  private static final Path SOURCE = Path.of("src", "migration");

  private final Process process;
  private final Path log;
  private int sent;

  ShopJvm(String classPath, Path log) throws IOException {
    this.log = log;
    List<String> command = ChildJvm.commandWith(classPath, "-Xms256m", "-Xmx512m");
    command.add("shop.Shop");
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /**
   * Compiles the application for a Boot version, with the Jedis that it manages, and returns the
   * class path.
   */
  static String build(String boot, Path directory) throws IOException, InterruptedException {
    String profile = "boot" + boot.charAt(0);
    Path jars = directory.resolve("jars.txt");
    SampleBuild.maven(
        "-f",
        SOURCE.resolve("pom.xml").toString(),
        "-Dmaven.repo.local=" + System.getProperty("build.repository"),
        "-P" + profile,
        "-Dboot.version=" + boot,
        "-Dmdep.outputFile=" + jars,
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath");
    String libraries = Files.readString(jars);
    List<String> javac =
        new ArrayList<>(
            List.of("-parameters", "-proc:none", "-d", directory.toString(), "-cp", libraries));
    try (Stream<Path> files = Files.walk(SOURCE.resolve("java"))) {
      files
          .filter(Files::isRegularFile)
          .filter(file -> file.getParent().endsWith("shop") || file.getParent().endsWith(profile))
          .forEach(file -> javac.add(file.toString()));
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, javac.toArray(String[]::new)))
        .as("the exit status of javac")
        .isZero();
    return Stream.concat(
            Stream.of(directory.toString(), Path.of("target", "classes").toString(), libraries),
            Stream.of(ChildJvm.classPath().split(File.pathSeparator))
                .filter(jar -> jar.contains("resilience4j")))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Sends a command, or the arguments of an instance, without waiting. */
  void send(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
    sent++;
  }

  void awaitDone() {
    await()
        .atMost(Waits.JVM_START) // Boot starts several times, beside other tests.
        .until(() -> !process.isAlive() || log().lines().filter("DONE"::equals).count() == sent);
    assertThat(process.isAlive()).as("the application is running").isTrue();
  }

  String log() throws IOException {
    return Files.readString(log, StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
