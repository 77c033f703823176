package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testsupport.SearchPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's certificate script and {@code init} commands. The steps on other hosts are not
 * run here, but must be those that {@code init} prints.
 */
@Tag("deploy")
class ProductionPageIT {
  private static final String PROGRAM = "jedis-failover ";

  @TempDir private Path files;

  @Test
  void initAcceptsTheCertificatesAndPrintsTheRemainingSteps() throws Exception {
    SearchPath.assumeInstalled("openssl");
    Files.writeString(files.resolve("certs.sh"), block("openssl req"));
    String script = "cd \"$FILES\" && sh certs.sh redis-0 redis-1 redis-2 app";
    new DocumentedCommand(script, "", "0", Pattern.compile("^"))
        .run(Map.of(), Map.of("FILES", files.toString()));

    List<String> printed = new ArrayList<>();
    List<String> steps = new ArrayList<>(block("dns.security\n").lines().toList());
    for (DocumentedCommand command : DocumentedCommand.of(ProductionPageIT.class)) {
      if (!command.text().startsWith(PROGRAM)) {
        steps.add(command.text());
      } else if (command.text().contains(" --")) { // Otherwise, a sentence only names the command.
        init(command).lines().map(String::strip).forEach(printed::add);
      }
    }
    assertThat(steps).hasSizeGreaterThan(5).isSubsetOf(printed);
  }

  private String init(DocumentedCommand command) throws Exception {
    Path parent = Files.createTempDirectory(files, "output");
    String arguments =
        command.text().substring(PROGRAM.length()).replace(" certs", " " + files.resolve("certs"));
    String out =
        Printed.here((arguments + " --output " + parent + "/shop").split(" ")).ends(0).out();
    assertThat(out).containsPattern(command.prints());
    return out.replace(parent + "/", "");
  }

  private static String block(String part) {
    return PageCommands.blocks("text").stream()
        .filter(b -> b.contains(part))
        .findFirst()
        .orElseThrow();
  }
}
