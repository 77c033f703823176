package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Redis permits the manual's operator every command that the manual or a message recommends. {@link
 * RestoreCommandsIT} covers the commands that {@code redis-cli} sends by itself.
 */
@Tag("deploy")
class OperatorPermissionsIT {
  private static final String NAME = "([A-Z]{3,}(?: [A-Z]{3,})?)\\b";
  private static final Pattern MENTION = Pattern.compile("`" + NAME);
  private static final Pattern INSTRUCTION =
      Pattern.compile("(?:\\b(?:[Rr]un|[Ss]end)(?: it)?\\s+`?|redis-cli [^A-Z`\\n]*)" + NAME);
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/?\\*|//).*");

  /** On these pages, every command counts, however the sentence is worded. */
  private static final Pattern OPERATOR_PAGES =
      Pattern.compile("(production|security|operations|runbook|redis-conf|init|migration)\\.md");

  /**
   * The texts name these for the application or the monitor, and SAVE for a server outside the
   * group.
   */
  private static final Set<String> OF_OTHERS =
      Set.of("get", "set", "watch", "wait", "hpttl", "pexpireat", "touch", "acl|list", "save");

  /** It would grant every other permission. The security page gives an alternative. */
  private static final String WITHHELD = "acl|setuser";

  static String operator() {
    return SecurityPageIT.rules("security.md", "user", "operator");
  }

  static void addOperator(RedisNode node) {
    node.command("ACL", ("SETUSER " + operator()).split(" "));
  }

  @Test
  @NeedsRedis7("ACL DRYRUN")
  void theOperatorMayRunEveryRecommendedCommand() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      addOperator(node);
      Map<String, Object> replies = new TreeMap<>();
      for (String words : candidates()) {
        List<?> info = commandInfo(node, words.replace(' ', '|'));
        info = info.isEmpty() ? commandInfo(node, words.split(" ")[0]) : info;
        // The tenth element lists subcommands. A bare CONFIG, for example, cannot be run.
        if (!info.isEmpty() && ((List<?>) info.get(9)).isEmpty()) {
          String name = (String) info.get(0);
          replies.put(name, dryRun(node, name, Math.abs((Long) info.get(1))));
        }
      }
      replies.keySet().removeAll(OF_OTHERS);

      assertThat(replies.remove(WITHHELD)).asString().contains("no permissions");
      assertThat(replies)
          .containsKeys("bgsave", "dbsize", "shutdown", "slowlog|get", "latency|doctor", "acl|load")
          .allSatisfy((name, reply) -> assertThat(reply).as(name).isEqualTo("OK"));
    }
  }

  /** Returns words in capitals, of which the server later selects those that are commands. */
  private static List<String> candidates() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path page : PageCommands.texts()) {
      String text = PageCommands.read(page);
      found.addAll(matches(INSTRUCTION, text));
      if (OPERATOR_PAGES.matcher(page.getFileName().toString()).matches()) {
        found.addAll(matches(MENTION, text));
      }
    }
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      files
          .filter(file -> file.toString().endsWith(".java"))
          .map(file -> COMMENT.matcher(PageCommands.read(file)).replaceAll(""))
          .map(code -> CONCATENATION.matcher(code).replaceAll(""))
          .forEach(code -> found.addAll(matches(INSTRUCTION, code)));
    }
    return found.stream().distinct().toList();
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<?> commandInfo(RedisNode node, String name) {
    Object info = ((List<?>) node.command("COMMAND", "INFO", name)).get(0);
    return info == null ? List.of() : (List<?>) info;
  }

  private static Object dryRun(RedisNode node, String name, long arity) {
    // This argument is a valid key, and one of the operator's channel patterns.
    Stream<String> arguments = Stream.generate(() -> "__jedis_failover__:*");
    Stream<String> command = Stream.concat(Stream.of(name.split("\\|")), arguments).limit(arity);
    return node.command(
        "ACL", Stream.concat(Stream.of("DRYRUN", "operator"), command).toArray(String[]::new));
  }
}
