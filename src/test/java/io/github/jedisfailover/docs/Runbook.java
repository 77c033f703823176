package io.github.jedisfailover.docs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page for the person on call: under each heading commands, each with what it prints. */
final class Runbook {
  private static final Path PAGE = Path.of("src/site/markdown/runbook.md");
  private static final Path WITH_VOTERS = Path.of("src/test/resources/docs/runbook-with-voters.md");
  private static final Pattern SHOWN =
      Pattern.compile("```\\n([^\\n]+)\\n```\\s+```text\\n(.*?)```", Pattern.DOTALL);

  /** As Java writes it: {@code Fri Dec 18 23:10:50 UTC 2026}. */
  private static final Pattern DATE =
      Pattern.compile("[A-Z][a-z]{2} [A-Z][a-z]{2} \\d\\d [\\d:]{8} \\S+ \\d{4}");

  /** One kind of trouble. */
  record Night(String title, String text) {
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

  /** A command, and what it prints; a line {@code ...} stands for any others. */
  record Shown(String command, String output) {
    Pattern pattern(Map<String, String> places) {
      return Pattern.compile(
          Arrays.stream(output.split("(?m)^\\.\\.\\.$"))
              .map(part -> Pattern.quote(plain(part, places)))
              .collect(Collectors.joining(".*")));
    }
  }

  private Runbook() {}

  static List<Night> nights() {
    return Stream.of(PAGE, WITH_VOTERS).flatMap(page -> nights(page).stream()).toList();
  }

  private static List<Night> nights(Path page) {
    List<Night> nights = new ArrayList<>();
    String[] parts = PageCommands.read(page).split("(?m)^## ");
    for (String part : Arrays.copyOfRange(parts, 1, parts.length)) {
      int end = part.indexOf('\n');
      nights.add(new Night(part.substring(0, end), part.substring(end)));
    }
    return nights;
  }

  /**
   * The words alone, so that outputs can be compared: any number or date may stand for another, and
   * lines may end elsewhere.
   *
   * @param places of the page, and what they are in the test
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
