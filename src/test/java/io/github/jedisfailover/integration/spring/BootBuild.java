package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.ByteArrayOutputStream;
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

/**
 * Builds an application from {@code src/applications} with this library, a version of Spring Boot,
 * and by default the Jedis that this version manages.
 */
record BootBuild(Path directory, String classPath) {
  static final String BOOT_3 = "3.5.16";
  static final String BOOT_4 = "4.2.1";

  private static final String JEDIS = "redis.clients:jedis";
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-dependencies</artifactId>
          <version>%s</version>
          <relativePath/>
        </parent>
        <artifactId>application</artifactId>
        <dependencies>%s</dependencies>
      </project>
      """;

  /**
   * @param directory receives the classes and logs, and is the application's working directory
   * @param dependencies names of Boot's artifacts, or {@code group:artifact[:version]}
   */
  static BootBuild resolve(String boot, Path directory, String... dependencies)
      throws IOException, InterruptedException {
    Path classes = Files.createDirectories(directory.toAbsolutePath().resolve("classes"));
    Path jars = classes.resolveSibling("jars.txt");
    boolean hasJedis = Stream.of(dependencies).anyMatch(name -> name.startsWith(JEDIS));
    String elements =
        Stream.concat(hasJedis ? Stream.empty() : Stream.of(JEDIS), Stream.of(dependencies))
            .map(BootBuild::dependency)
            .collect(Collectors.joining());
    SampleBuild.maven(
        "-f",
        Files.writeString(directory.resolve("pom.xml"), POM.formatted(boot, elements)).toString(),
        "-Dmaven.repo.local=" + System.getProperty("build.repository"),
        "-Dmdep.outputFile=" + jars,
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath");
    String library = Path.of("target", "classes").toAbsolutePath().toString();
    return new BootBuild(
        classes.getParent(),
        Stream.concat(
                Stream.of(classes.toString(), library, Files.readString(jars)),
                entries(ChildJvm.classPath()).filter(jar -> jar.contains("resilience4j")))
            .collect(Collectors.joining(File.pathSeparator)));
  }

  private static String dependency(String name) {
    String[] parts = (name.contains(":") ? name : "org.springframework.boot:" + name).split(":");
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
        .formatted(
            parts[0], parts[1], parts.length > 2 ? "<version>" + parts[2] + "</version>" : "");
  }

  private static Stream<String> entries(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator));
  }

  /** Returns this build without the jars whose names start with the prefix. */
  BootBuild without(String prefix) {
    return new BootBuild(
        directory,
        entries(classPath)
            .filter(jar -> !new File(jar).getName().startsWith(prefix))
            .collect(Collectors.joining(File.pathSeparator)));
  }

  Path classes() {
    return directory.resolve("classes");
  }

  /** Compiles a file or a directory tree. A relative path starts at {@code src/applications}. */
  BootBuild compile(String sources, String... options) throws IOException {
    List<String> javac =
        new ArrayList<>(
            List.of("-parameters", "-proc:none", "-d", classes().toString(), "-cp", classPath));
    javac.addAll(List.of(options));
    try (Stream<Path> files = Files.walk(Path.of("src", "applications").resolve(sources))) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(javac::add);
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler().run(null, null, errors, javac.toArray(String[]::new));
    assertThat(status).as(() -> errors.toString(StandardCharsets.UTF_8)).isZero();
    return this;
  }

  /** Starts a JVM with the given options, main class and arguments. */
  BootProcess start(String... arguments) throws IOException {
    List<String> command = ChildJvm.commandWith(classPath, "-Xms128m", "-Xmx512m");
    command.addAll(List.of(arguments));
    return new BootProcess(command, directory);
  }
}
