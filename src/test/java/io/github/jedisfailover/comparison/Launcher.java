package io.github.jedisfailover.comparison;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.StringJoiner;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.pool2.ObjectPool;
import org.slf4j.Logger;
import redis.clients.jedis.Jedis;

/**
 * Installs the launcher of the standalone monitor for a project that is compiled but not packaged.
 * A packaged jar could be missing or older than the classes.
 */
final class Launcher {
  private static final Pattern MAIN_CLASS =
      Pattern.compile("(?s)<id>sentinel-jar</id>.*?<mainClass>(.*?)</mainClass>");

  private Launcher() {}

  /** Writes the project's launcher script and a jar that refers to its classes. */
  static Path install(Path project, Path directory) throws IOException {
    StringJoiner classPath = new StringJoiner(" ");
    classPath.add(project.resolve("target/classes").toRealPath().toUri().toString());
    classPath.add(
        project.resolve("src/assembly/sentinel-resources").toRealPath().toUri().toString());
    for (Class<?> library : new Class<?>[] {Jedis.class, ObjectPool.class, Logger.class}) {
      classPath.add(library.getProtectionDomain().getCodeSource().getLocation().toString());
    }
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, mainClass(project));
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath.toString());
    try (OutputStream file = Files.newOutputStream(directory.resolve("classes-sentinel.jar"));
        JarOutputStream jar = new JarOutputStream(file, manifest)) {
      jar.finish();
    }
    String script = Files.readString(project.resolve("src/assembly/launcher.sh"));
    Path launcher = directory.resolve("jedis-failover-sentinel");
    Files.writeString(launcher, script.replace("@project.build.finalName@", "classes"));
    return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
  }

  /** Reads the name from the project, which may be a release with other package names. */
  private static String mainClass(Path project) throws IOException {
    Path pom = project.resolve("pom.xml");
    Matcher name = MAIN_CLASS.matcher(Files.readString(pom));
    if (!name.find()) {
      throw new IllegalArgumentException(pom + " names no main class for the standalone monitor");
    }
    return name.group(1);
  }
}
