package io.github.jedisfailover.matrix;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of a {@link Row}.
 *
 * @param server the name and version that the server reported
 * @param jedis the Jedis version
 * @param ran a description of the tests that ran
 * @param result a human-readable summary
 * @param failures the failures and their causes, or an empty string if there were none
 */
record Outcome(String server, String jedis, String ran, String result, String failures) {
  private static final Pattern JEDIS = Pattern.compile("[/\\\\]jedis-(\\d[\\w.-]*)\\.jar");

  static Outcome notRun(Server server) {
    return new Outcome(server.name(), "", "nothing", "not run: " + server.missing(), "");
  }

  /** Returns the Jedis version on the given class path. */
  static String jedis(String classPath) {
    Matcher jar = JEDIS.matcher(classPath);
    if (!jar.find()) {
      throw new IllegalArgumentException("no jar of Jedis on " + classPath);
    }
    return jar.group(1);
  }

  void write(Path file) throws IOException {
    Properties facts = new Properties();
    facts.setProperty("server", server);
    facts.setProperty("jedis", jedis);
    facts.setProperty("ran", ran);
    facts.setProperty("result", result);
    facts.setProperty("failures", failures);
    try (Writer writer = Files.newBufferedWriter(file)) {
      facts.store(writer, null);
    }
  }

  static Outcome read(Path file) throws IOException {
    Properties facts = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      facts.load(reader);
    }
    return new Outcome(
        facts.getProperty("server"),
        facts.getProperty("jedis"),
        facts.getProperty("ran"),
        facts.getProperty("result"),
        facts.getProperty("failures"));
  }
}
