package io.github.jedisfailover.integration.spring.equivalence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DifferenceTest {
  @Test
  void thePermittedDifferencesAreThoseOfTheChecklist() throws IOException {
    String page = Files.readString(Path.of("src/site/markdown/spring-checklist.md"));
    String section = page.split("### Remaining differences")[1].split("\n#")[0];

    assertThat(
            Pattern.compile("(?m)^- (?:\\*\\*(.*?)\\.\\*\\*)?")
                .matcher(section)
                .results()
                .map(entry -> entry.group(1)))
        .containsExactlyElementsOf(Stream.of(Difference.values()).map(Difference::title).toList());
  }
}
