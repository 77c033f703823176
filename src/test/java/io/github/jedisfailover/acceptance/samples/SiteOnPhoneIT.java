package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a narrow screen, the site's wide tables and code scroll in their own boxes. */
@Tag("deploy")
class SiteOnPhoneIT {
  @Test
  void noPageScrollsSideways(@TempDir Path profile) throws IOException {
    assumeTrue(Browser.missing().isEmpty(), Browser.missing());
    Map<Path, Long> sideways = new TreeMap<>();
    try (Browser phone = Browser.open(profile);
        Stream<Path> files = Files.walk(Path.of("target/site"))) {
      files
          .filter(f -> f.toString().endsWith(".html"))
          .filter(f -> !f.startsWith("target/site/apidocs") && !f.startsWith("target/site/jacoco"))
          .forEach(f -> sideways.put(f.getFileName(), phone.sideways(f.toUri().toString())));
    }
    assertThat(sideways).hasSizeGreaterThan(20).allSatisfy((page, by) -> assertThat(by).isZero());
  }
}
