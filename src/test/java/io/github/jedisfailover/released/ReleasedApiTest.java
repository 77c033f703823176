package io.github.jedisfailover.released;

import io.github.jedisfailover.RedisFailoverClient;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs that use the released public API still compile and run. */
class ReleasedApiTest {
  private static final String HA = "io.github.jedisfailover";

  @Test
  void thePublicApiStaysCompatible() throws IOException, URISyntaxException {
    Facts facts = new Facts();
    classes().stream()
        .filter(ReleasedApiTest::isPublic)
        .forEach(type -> new ApiType(facts, type, ReleasedApiTest::isHidden).tell());
    ReleasedList.of("api").check(facts);
  }

  private static List<Class<?>> classes() throws IOException, URISyntaxException {
    Path root =
        Path.of(
            RedisFailoverClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(f -> root.relativize(f).toString().replace('/', '.').replace('\\', '.'))
          .filter(n -> n.startsWith(HA) && n.endsWith(".class") && !n.contains("-info"))
          .<Class<?>>map(n -> load(n.substring(0, n.length() - ".class".length())))
          .toList();
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, ReleasedApiTest.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isPublic(Class<?> type) {
    return !type.getPackageName().contains(".internal")
        && Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
  }

  /** Whether the type's members are visible only through its public subtypes. */
  private static boolean isHidden(Class<?> type) {
    return type.getName().startsWith(HA) && !isPublic(type);
  }
}
