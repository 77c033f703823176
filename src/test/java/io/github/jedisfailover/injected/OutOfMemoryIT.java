package io.github.jedisfailover.injected;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's threads continue their work after an {@link OutOfMemoryError}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("client")
class OutOfMemoryIT {
  private final WeavingLoader loader = new WeavingLoader(OutOfMemoryScenarios.points());

  @AfterAll
  void closeLoader() throws IOException {
    loader.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "timeouts",
        "election",
        "lostTopology",
        "voters",
        "vote",
        "cache",
        "sharedConnection",
        "sharedConnectionRequest",
        "pool",
        "sentinelPort",
        "health"
      })
  void recovers(String scenario) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      Class<?> type = loader.loadClass(OutOfMemoryScenarios.class.getName());
      try (AutoCloseable scenarios = (AutoCloseable) type.getConstructor().newInstance()) {
        type.getMethod(scenario).invoke(scenarios);
      }
    } finally {
      thread.setContextClassLoader(usual);
    }
  }
}
