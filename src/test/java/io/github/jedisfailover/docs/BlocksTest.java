package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.github.jedisfailover.docs.PageCommands.Block;
import io.github.jedisfailover.integration.spring.BoundSettings;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingMap;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/**
 * Checks that each code block in the documentation is valid in the language that its fence names.
 * New blocks are found automatically. {@code ExamplesIT} runs the blocks that start a client.
 */
class BlocksTest {
  private static final Pattern URI = Pattern.compile("rediss?\\+failover://[^`\"\\s\\[<|]+");
  private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Path CHART_PAGE = Path.of("samples/kubernetes/redis/README.md");

  @TempDir private static Path directory;
  private static PageJava java;

  @BeforeAll
  static void compile() throws IOException {
    java = PageJava.compile(blocks().filter(b -> b.name().equals("java")).toList(), directory);
  }

  static Stream<Block> blocks() {
    return PageCommands.blocks().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("blocks")
  void aBlockIsValidInItsDeclaredLanguage(Block block) throws Exception {
    switch (block.name()) {
      case "java" -> assertThat(java.errors().getOrDefault(block, "")).isEmpty();
      case "yaml" -> {
        if (!block.page().equals(CHART_PAGE)) { // HelmChartIT renders the chart's values.
          yaml(block.text());
        }
      }
      case "properties" -> accepted(BoundSettings.of(block.text(), "properties"));
      case "xml" -> xml(block.text());
      case "",
          "conf",
          "redis" -> { // CommandsTest records which tests run these commands and server settings.
      }
      case "php", "python", "javascript" ->
          assertThat(block.page())
              .as("SentinelPortClientsIT runs the PHP and Python recipes of this page")
              .hasFileName("other-clients.md");
      case "text", "mermaid" ->
          assertThat(block.text().lines())
              .as("what a reader types stands in a block without a name")
              .noneMatch(PageCommands.PROGRAM.asMatchPredicate());
      default -> fail("nobody checks blocks called " + block.name());
    }
  }

  @Test
  void theVotersManifestHasValidSettings() throws IOException {
    yaml(Manifest.at(Manifest.ofTheSample().resource("ConfigMap"), "data", "application.yml"));
  }

  private static void yaml(String text) throws IOException {
    assertThat(accepted(BoundSettings.of(text, "yml"))).isNotEmpty();
  }

  /** Validates each setting and their combination without starting a client. */
  private static Map<String, ?> accepted(Map<String, ?> settings) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(SettingMap.flat(settings));
    named.build();
    named.monitor();
    return settings;
  }

  private static void xml(String text) throws Exception {
    Document parsed =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader("<block>" + text + "</block>")));
    String pom = PageCommands.read(Path.of("pom.xml")).replace("<revision>", "<version>");
    NodeList elements = parsed.getElementsByTagName("*");
    for (int i = 0; i < elements.getLength(); i++) {
      Element element = (Element) elements.item(i);
      if (element.getTagName().endsWith("version")) {
        assertThat(pom)
            .contains("<" + element.getTagName() + ">" + element.getTextContent().strip() + "<");
      }
    }
  }

  static List<String> uris() {
    return PageCommands.texts().stream()
        .map(PageCommands::read)
        .map(text -> JOINED.matcher(text).replaceAll(""))
        .flatMap(text -> URI.matcher(text).results().map(m -> m.group()))
        .filter(uri -> !uri.endsWith("://") && !uri.contains("..."))
        .collect(Collectors.toSet())
        .stream()
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("uris")
  void aUriIsAccepted(String uri) {
    accepted(SettingUri.parse(uri));
  }
}
