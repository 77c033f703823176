package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pages and anchors that the product's messages name exist in the manual. */
class PrintedLinksTest {
  private static final Pattern LINK = Pattern.compile("([a-z/-]+\\.md)(?:#([a-z-]+))?\\b");
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");

  @Test
  void eachLeadsToAPageAndAnAnchor() throws IOException {
    List<MatchResult> links = new ArrayList<>();
    for (String text : strings()) {
      LINK.matcher(text).results().forEach(links::add);
    }
    assertThat(links).isNotEmpty();
    for (MatchResult link : links) {
      Path page = Path.of("src/site/markdown", link.group(1));
      assertThat(page).exists();
      if (link.group(2) != null) {
        assertThat(page).content().contains("<a id=\"" + link.group(2) + "\">");
      }
    }
  }

  @Test
  void noneAsksForAReportWithoutSayingWhere() throws IOException {
    assertThat(strings()).noneMatch(text -> text.matches("(?s).*\\bReport it\\b(?! to ).*"));
  }

  private static List<String> strings() throws IOException {
    List<String> strings = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        String joined = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
        STRING.matcher(joined).results().map(MatchResult::group).forEach(strings::add);
      }
    }
    return strings;
  }
}
