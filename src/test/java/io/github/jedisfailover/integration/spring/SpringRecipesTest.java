package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.docs.PageCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the beans that {@link SpringRecipesIT} runs with the manual. */
class SpringRecipesTest {
  @Test
  void theBeansAreThoseOfTheManual() throws Exception {
    String source =
        Files.readString(
            Path.of("src/test/java", SpringRecipesIT.class.getName().replace('.', '/') + ".java"));
    assertThat(PageCommands.blocks())
        .filteredOn(block -> block.page().endsWith("spring-checklist.md"))
        .map(block -> block.text().replaceAll("//.*", ""))
        .filteredOn(text -> text.startsWith("@Bean"))
        .hasSize(2)
        .allSatisfy(text -> assertThat(source).containsIgnoringWhitespaces(text));
  }
}
