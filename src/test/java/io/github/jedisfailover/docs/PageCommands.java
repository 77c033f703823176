package io.github.jedisfailover.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the README and the pages tell a reader to type: each line of a code block without a name,
 * and code in the text that begins with a program. Blocks of anything else have a name, such as
 * {@code text}. Needs nothing but a JDK: {@code .ci/documented-commands} runs this file as it is.
 */
public final class PageCommands {
  /**
   * The directory with the README, the manual and the samples. {@code .ci/released-manual} sets it
   * to a release's tree. The paths of pages are relative to it.
   */
  public static final Path ROOT = Path.of(System.getProperty("manual.root", ""));

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  static final Pattern PROGRAM =
      Pattern.compile(
          "(?:[A-Z_]+=\\S+ )*(?:git|mvn|java|php|curl|diff|docker|grep|redis-cli|redis-server"
              + "|jedis-failover|target/\\S+) .+");
  private static final Pattern COMMENT = Pattern.compile("\\s+#.*");
  private static final String FENCE = "```";

  private PageCommands() {}

  /** Prints those of Maven, one a line. */
  public static void main(String[] arguments) {
    all().stream().filter(isMavens()).forEach(System.out::println);
  }

  static Predicate<String> isMavens() {
    return Pattern.compile("^(?:\\S+=\\S+ )*mvn ").asPredicate();
  }

  /** The README, the CHANGELOG, the site's pages and the samples' texts. */
  static List<Path> texts() {
    List<Path> texts = new ArrayList<>(List.of(Path.of("README.md"), Path.of("CHANGELOG.md")));
    for (String folder : List.of("src/site/markdown", "samples")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        files
            .filter(f -> f.toString().endsWith(".md"))
            .map(ROOT::relativize)
            .sorted()
            .forEach(texts::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return texts;
  }

  /** Each once, in their order, without comments. */
  static Set<String> all() {
    Set<String> commands = new LinkedHashSet<>();
    blocks("").forEach(b -> b.replace("\\\n", "").lines().forEach(l -> add(commands, l)));
    for (Path page : pages()) {
      String text = read(page).replaceAll("(?s)\n```.*?\n```", "").replace("\\|", "|");
      CODE.matcher(text)
          .results()
          .map(c -> c.group(1).replaceAll("\\s+", " "))
          .filter(PROGRAM.asMatchPredicate())
          .forEach(c -> add(commands, c));
    }
    return commands;
  }

  private static void add(Set<String> commands, String line) {
    String command = COMMENT.matcher(line).replaceFirst("").strip().replaceAll(" {2,}", " ");
    if (!command.isEmpty()) {
      commands.add(command);
    }
  }

  /**
   * A code block.
   *
   * @param line of the page on which its text begins
   * @param name what its fence says; empty: commands
   */
  public record Block(Path page, int line, String name, String text) {
    @Override
    public String toString() {
      return page.getFileName() + ":" + line + " " + name;
    }
  }

  /** All code blocks of all pages, in their order. */
  public static List<Block> blocks() {
    List<Block> blocks = new ArrayList<>();
    for (Path page : pages()) {
      int line = 1;
      String[] parts = ("\n" + read(page)).split("\n" + FENCE, -1);
      for (int i = 0; i < parts.length; i++) {
        if (i % 2 == 1) {
          int end = parts[i].indexOf('\n');
          blocks.add(
              new Block(page, line + 1, parts[i].substring(0, end), parts[i].substring(end + 1)));
        }
        line += (int) parts[i].chars().filter(c -> c == '\n').count() + (i == 0 ? 0 : 1);
      }
    }
    return blocks;
  }

  /** The texts of those that have this name. */
  public static List<String> blocks(String name) {
    return blocks().stream().filter(b -> b.name().equals(name)).map(Block::text).toList();
  }

  /** What is true now; the CHANGELOG tells what was. */
  private static List<Path> pages() {
    return texts().stream().filter(t -> !t.endsWith("CHANGELOG.md")).toList();
  }

  static String read(Path file) {
    try {
      return Files.readString(ROOT.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
