package io.github.jedisfailover.docs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the runbook into sections, each with its commands and their expected output. */
final class Runbook {
  private static final Path PAGE = Path.of("src/site/markdown/runbook.md");
  private static final Path WITH_VOTERS = Path.of("src/test/resources/docs/runbook-with-voters.md");
  private static final Path HEALTHY = Path.of("src/test/resources/docs/runbook-healthy-status.md");
  private static final Pattern SHOWN =
      Pattern.compile("```\\n([^\\n]+)\\n```\\s+```text\\n(.*?)```", Pattern.DOTALL);

  /** Matches a date in Java's format, such as {@code Fri Dec 18 23:10:50 UTC 2026}. */
  private static final Pattern DATE =
      Pattern.compile("[A-Z][a-z]{2} [A-Z][a-z]{2} \\d\\d [\\d:]{8} \\S+ \\d{4}");

  /** A section of the runbook, which covers one kind of incident. */
  record Incident(String title, String text) {
    List<Shown> shown() {
      return SHOWN.matcher(text).results().map(m -> new Shown(m.group(1), m.group(2))).toList();
    }

    boolean usesVoters() {
      return text.contains("--sentinels");
    }

    @Override
    public String toString() {
      return usesVoters() ? title + ", with voters" : title;
    }
  }

  /** A command and its expected output, in which a line {@code ...} matches any lines. */
  record Shown(String command, String output) {
    Pattern pattern(Map<String, String> places) {
      return Pattern.compile(
          Arrays.stream(output.split("(?m)^\\.\\.\\.$"))
              .map(part -> Pattern.quote(plain(part, places)))
              .collect(Collectors.joining(".*")));
    }
  }

  private Runbook() {}

  /** Returns the sections that have a code block. */
  static List<Incident> incidents() {
    return Stream.of(PAGE, HEALTHY, WITH_VOTERS)
        .flatMap(page -> incidents(page).stream())
        .filter(incident -> incident.text().contains("```"))
        .toList();
  }

  private static List<Incident> incidents(Path page) {
    List<Incident> incidents = new ArrayList<>();
    String[] parts = PageCommands.read(page).split("(?m)^## ");
    for (String part : Arrays.copyOfRange(parts, 1, parts.length)) {
      int end = part.indexOf('\n');
      incidents.add(new Incident(part.substring(0, end), part.substring(end)));
    }
    return incidents;
  }

  /**
   * Normalizes output so that a comparison ignores numbers, dates and line breaks.
   *
   * @param places maps the addresses and paths on the page to those in the test
   */
  static String plain(String text, Map<String, String> places) {
    String plain = text;
    int name = 'A';
    for (Map.Entry<String, String> place : places.entrySet()) {
      String letter = "<" + Character.toString(name++) + ">";
      plain = plain.replace(place.getKey(), letter).replace(place.getValue(), letter);
    }
    String line = plain.replaceAll("\\s+", " ").strip();
    return DATE.matcher(line).replaceAll("#").replaceAll("\\d+", "#");
  }
}
