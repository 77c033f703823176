package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisServers;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.runtime.ObjectMethods;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;

/** A closed client does not keep the class loader of an undeployed application alive. */
class UndeployIT {
  @ParameterizedTest
  @ValueSource(strings = {"staticNodes=true consistency=monotonic", "cache.enabled=true jmx=true"})
  void theLibraryIsUnloadedWithTheApplication(String settings) throws Throwable {
    assertUnloaded(Application.class, "io.github.jedisfailover.", settings);
  }

  @Test
  void aLibraryOfTheContainerDoesNotKeepTheApplicationsCommands() throws Throwable {
    assertUnloaded(Application.class, UndeployIT.class.getName(), "staticNodes=true");
  }

  @Test
  void unclosedPoolObjectsAddNoThreadAndDoNotKeepTheLibrary() throws Throwable {
    assertUnloaded(LeakingApplication.class, "io.github.jedisfailover.", "staticNodes=true");
  }

  @Test
  void aLibraryOfTheContainerDoesNotKeepTheApplicationOfUnclosedPoolObjects() throws Throwable {
    assertUnloaded(LeakingApplication.class, UndeployIT.class.getName(), "staticNodes=true");
  }

  private static void assertUnloaded(Class<?> application, String ownClasses, String settings)
      throws Throwable {
    ExecutorService container = Executors.newSingleThreadExecutor();
    try (RedisServers servers = RedisServers.open()) {
      String nodes =
          Arrays.stream(servers.group(2).addresses())
              .map(Object::toString)
              .collect(Collectors.joining(","));
      Reference<ClassLoader> loader =
          container
              .submit(() -> deploy(application, ownClasses, settings + " nodes=" + nodes))
              .get();
      replaceCachedRecordType();
      await("the collection of the class loader")
          .until(
              () -> {
                if (Runtime.version().feature() > 17) {
                  clearSoftReferences();
                }
                System.gc();
                return loader.refersTo(null);
              });
    } finally {
      container.shutdownNow();
    }
  }

  private static Reference<ClassLoader> deploy(
      Class<?> application, String ownClasses, String settings) throws Exception {
    List<URL> path = new ArrayList<>();
    for (Class<?> type : List.of(UndeployIT.class, RedisFailoverClient.class)) {
      path.add(type.getProtectionDomain().getCodeSource().getLocation());
    }
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), new ContainerLoader(ownClasses))) {
      Thread.currentThread().setContextClassLoader(loader);
      loader.loadClass(application.getName()).getMethod("run", String.class).invoke(null, settings);
      return new WeakReference<>(loader);
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }

  /**
   * Java 17 caches the last record whose methods it linked, until the next deployment replaces it.
   */
  private static void replaceCachedRecordType() throws Throwable {
    MethodHandle component = MethodHandles.identity(String.class);
    for (String method : List.of("equals", "hashCode", "toString")) {
      ObjectMethods.bootstrap(
          MethodHandles.lookup(), method, MethodHandle.class, String.class, "text", component);
    }
  }

  /**
   * On Java 25, the class loader stays softly reachable until the JVM needs the memory. One such
   * collection does not always release it.
   */
  private static void clearSoftReferences() {
    int length = Math.toIntExact(Runtime.getRuntime().maxMemory() / Long.BYTES + 1);
    assertThatThrownBy(() -> Reference.reachabilityFence(new long[length]))
        .isInstanceOf(OutOfMemoryError.class);
  }

  /** Provides all classes except those that the application brings. */
  private static final class ContainerLoader extends ClassLoader {
    private final String hidden;

    ContainerLoader(String hidden) {
      super(UndeployIT.class.getClassLoader());
      this.hidden = hidden;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith(hidden)) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }
  }

  private enum OwnCommand implements ProtocolCommand {
    STRLEN;

    @Override
    public byte[] getRaw() {
      return name().getBytes(StandardCharsets.US_ASCII);
    }
  }

  /** Uses a client on the container's thread, and closes it. */
  public static final class Application {
    private Application() {}

    static RedisFailoverClient open(String settings) {
      var values =
          Arrays.stream(settings.split(" "))
              .map(s -> s.split("="))
              .collect(Collectors.toMap(s -> s[0], s -> s[1]));
      return RedisFailoverClient.builder().settings(values).build();
    }

    public static void run(String settings) {
      try (RedisFailoverClient redis = open(settings);
          FailoverPipeline pipeline = redis.pipelined()) {
        redis.set("k", "v");
        redis.get("k");
        redis.executeCommand(new CommandArguments(OwnCommand.STRLEN).key("k"));
        redis.session().get("k");
        pipeline.get("k");
        redis.health();
      }
    }
  }

  /** Binds two objects of {@code asPool()} to connections, and closes only their client. */
  public static final class LeakingApplication {
    private LeakingApplication() {}

    public static void run(String settings) {
      try (RedisFailoverClient redis = Application.open(settings)) {
        redis.set("k", "v");
        redis.get("k");
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();

        Jedis reachable = bind(redis);
        bind(redis);

        // The first two commands open their shared connections in the background.
        assertThat(Thread.getAllStackTraces().keySet())
            .filteredOn(thread -> !thread.getName().contains("-shared"))
            .isSubsetOf(earlier);
        assertThat(reachable.sendCommand(OwnCommand.STRLEN, "k")).isEqualTo(5L);
      }
    }

    private static Jedis bind(RedisFailoverClient redis) {
      Jedis jedis = redis.asPool().getResource();
      jedis.select(3);
      jedis.set("k", "other");
      return jedis;
    }
  }
}
