package io.github.jedisfailover.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;

/** The page on the architecture draws the classes that a command really goes through. */
class WayOfACommandIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void itIsAsDrawn() throws IOException {
    List<String> way = new ArrayList<>();
    CommandArguments set =
        new CommandArguments(Command.SET)
            .key("key")
            .add(
                () -> {
                  way.clear(); // the last look at it is that of the socket
                  way.addAll(classes(new Throwable().getStackTrace()));
                  return new byte[1];
                });
    try (RedisFailoverClient redis = stage.client()) {
      redis.executeCommand(new CommandObject<>(set, BuilderFactory.STRING));
    }
    String page = Files.readString(Path.of("src/site/markdown/architecture.md"));
    String drawn = page.split("A `SET` passes through", 2)[1].split("```(text)?")[1];
    assertThat(drawn.lines().filter(l -> !l.isBlank()).map(l -> l.strip().split(" ")[0]))
        .containsExactlyElementsOf(way);
  }

  /** Ours, and the one that applications call; the outermost first. */
  private static List<String> classes(StackTraceElement... stack) {
    List<String> classes =
        new ArrayList<>(
            Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .filter(c -> c.contains(".internal.") || c.endsWith(".UnifiedJedis"))
                .filter(c -> c.startsWith("io.github") || c.startsWith("redis"))
                .map(c -> c.substring(c.lastIndexOf('.') + 1))
                .distinct()
                .toList());
    Collections.reverse(classes);
    return classes;
  }
}
