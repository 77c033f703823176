package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.docs.PageCommands;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each method in the section "Java-only setters" exists. Most of them are in no example. {@code
 * .ci/released-manual} runs this class on the manual of the latest release.
 */
class DocumentedSettersTest {
  private static final String PAGE = "src/site/markdown/configuration.md";
  private static final Pattern METHOD = Pattern.compile("`(\\w+\\([^`]*\\)|[A-Z]\\w+\\.\\w+)`");

  /** The section does not say to which of them a method belongs. */
  private static final List<Class<?>> OWNERS =
      List.of(
          RedisFailoverClient.Builder.class,
          RedisFailover.Builder.class,
          JedisFailoverPool.Builder.class,
          FailoverConfig.Builder.class,
          MonitorConfig.Builder.class,
          ListenerConfig.Builder.class,
          ReadFrom.class);

  /** JUnit fails if the section is missing or has no methods. */
  static Stream<String> documented() throws IOException {
    return Stream.of(Files.readString(PageCommands.ROOT.resolve(PAGE)).split("\n## "))
        .filter(section -> section.startsWith("Java-only setters\n"))
        .flatMap(section -> METHOD.matcher(section).results())
        .map(method -> method.group(1));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("documented")
  void theMethodExists(String documented) {
    Set<String> existing =
        OWNERS.stream()
            .flatMap(owner -> Stream.of(owner.getMethods()))
            .flatMap(DocumentedSettersTest::notations)
            .collect(Collectors.toSet());

    assertThat(existing.contains(documented)).as("%s exists", documented).isTrue();
  }

  private static Stream<String> notations(Method method) {
    String parameters =
        Stream.of(method.getParameterTypes())
            .map(type -> type.getSimpleName().replace("[]", ""))
            .collect(Collectors.joining(", ", "(", ")"));
    return Stream.of(
        method.getName() + parameters,
        method.getName() + "(..)",
        method.getDeclaringClass().getSimpleName() + "." + method.getName());
  }
}
