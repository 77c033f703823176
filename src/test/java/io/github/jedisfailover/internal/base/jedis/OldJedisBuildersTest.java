package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.exceptions.UnsupportedJedisException;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Calls {@code builder()} with the jar of an old Jedis. If a client type fails with a {@link
 * LinkageError}, one of its methods has an upcast that needs {@link LateCast}.
 */
@Tag("slow")
class OldJedisBuildersTest {
  private static final String PACKAGE = "io.github.jedisfailover.";

  @ParameterizedTest
  @CsvSource({
    "3.3.0, JedisFailoverPool",
    "3.3.0, RedisFailover",
    "3.10.0, JedisFailoverPool",
    "3.10.0, RedisFailover",
    "4.4.8, JedisFailoverPool",
    "4.4.8, RedisFailover",
    "5.2.0, JedisFailoverPool",
    "5.2.0, RedisFailover",
    "5.2.0, RedisFailoverClient"
  })
  void theBuilderNamesTheRemedy(String version, String type) throws IOException {
    try (URLClassLoader loader = withJedis(version)) {
      assertThatThrownBy(() -> builder(loader, type))
          .extracting(Throwable::toString)
          .asString()
          .startsWith(UnsupportedJedisException.class.getName())
          .contains("has Jedis " + version, "Sentinel port", "other-clients.md#older-jedis");
    }
  }

  /**
   * No code of this type can run, because Jedis 3 lacks its superclass, and Jedis 4 lacks the
   * return type of the {@code pipelined()} that it overrides.
   */
  @ParameterizedTest
  @CsvSource({"3.10.0", "4.4.8"})
  void theGuideQuotesTheErrorOfTheClientThatCannotBeLinked(String version) throws IOException {
    String guide = Files.readString(Path.of("src/site/markdown/other-clients.md"));
    try (URLClassLoader loader = withJedis(version)) {
      assertThatThrownBy(() -> Class.forName(PACKAGE + "RedisFailoverClient", true, loader))
          .isInstanceOfSatisfying(
              NoClassDefFoundError.class,
              error -> assertThat(guide).contains("NoClassDefFoundError: " + error.getMessage()));
    }
  }

  /** Reflection would load the types of all the class's methods, unlike an application's call. */
  private static void builder(ClassLoader loader, String name) throws Throwable {
    Class<?> type = Class.forName(PACKAGE + name, true, loader);
    MethodType signature = MethodType.methodType(loader.loadClass(type.getName() + "$Builder"));
    MethodHandles.publicLookup().findStatic(type, "builder", signature).invoke();
  }

  private static URLClassLoader withJedis(String version) throws IOException {
    Path old = Path.of("target", "jedis-releases", "jedis-" + version + ".jar");
    assertThat(old).as("copied by the build").exists();
    List<URL> urls = new ArrayList<>(List.of(old.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      if (!entry.matches(".*[/\\\\]jedis-\\d[^/\\\\]*\\.jar")) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
