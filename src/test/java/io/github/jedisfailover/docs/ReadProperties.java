package io.github.jedisfailover.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the system properties that code reads. A name that is only mentioned does not count. */
final class ReadProperties {
  private static final String NAME = "\"([\\w.-]+)\"";
  private static final String CALL =
      "(?:System\\s*\\.getProperty|Integer\\s*\\.getInteger|Long\\s*\\.getLong|Boolean\\s*\\.getBoolean|Seeds\\s*\\.option)\\(\\s*";
  private static final Pattern BY_LITERAL =
      Pattern.compile("(?:" + CALL + "|IfSystemProperty\\(\\s*named\\s*=\\s*)" + NAME + "\\s*[,)]");
  private static final Pattern BY_CONSTANT = Pattern.compile(CALL + "([A-Z][A-Z0-9_]*)\\s*[,)]");

  private static final Pattern BY_VARIABLE =
      Pattern.compile("\\.getProperty\\(\\s*[a-z]\\w*\\s*[,)]");
  private static final Pattern ARGUMENT = Pattern.compile("(?<=[(,])\\s*" + NAME + "\\s*(?=[,)])");

  /** Group 1 is a string or character literal, in which a slash begins no comment. */
  private static final Pattern NOT_CODE =
      Pattern.compile(
          "(?s)\"\"\".*?\"\"\"|(\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+')|//[^\\n]*|/\\*.*?\\*/");

  /** A reference, a script's lookup, or the activation of a profile. */
  private static final Pattern IN_POM =
      Pattern.compile(
          "(?:\\$\\{|getProperty\\(\"|<property>\\s*<name>!?)([\\w.-]+)(?:}|\"|</name>)");

  private ReadProperties() {}

  static Set<String> ofTestsAndPom() throws IOException {
    Set<String> names = inPom(Files.readString(Path.of("pom.xml")));
    try (Stream<Path> programs = Files.list(Path.of("src/build"))) {
      for (Path program : programs.toList()) {
        names.addAll(inPom(Files.readString(program)));
      }
    }
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        names.addAll(inJava(Files.readString(file)));
      }
    }
    return names;
  }

  static Set<String> inPom(String pom) {
    return found(IN_POM, pom.replaceAll("(?s)<!--.*?-->", ""));
  }

  /**
   * The name must be a literal, or a constant of the same file. If a class passes names to its own
   * lookup, as {@code Seeds} does, each argument counts, except for the elements of a list.
   */
  static Set<String> inJava(String source) {
    String code = NOT_CODE.matcher(source).replaceAll(ReadProperties::literal);
    Set<String> names = found(BY_LITERAL, code);
    for (String constant : found(BY_CONSTANT, code)) {
      names.addAll(found(Pattern.compile("\\b" + constant + "\\s*=\\s*" + NAME + ";"), code));
    }
    if (code.contains("System.getProperties()") && BY_VARIABLE.matcher(code).find()) {
      names.addAll(found(ARGUMENT, code.replaceAll("(List|Set)\\.of\\([^)]*\\)", "")));
    }
    return names;
  }

  private static String literal(MatchResult match) {
    return match.group(1) == null ? "" : Matcher.quoteReplacement(match.group(1));
  }

  private static Set<String> found(Pattern pattern, String text) {
    Set<String> names = new TreeSet<>();
    pattern.matcher(text).results().forEach(match -> names.add(match.group(1)));
    return names;
  }
}
