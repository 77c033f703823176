package io.github.jedisfailover.integration.spring;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Repeats the tests of the connection factory and the reactive cache on Boot 3.5, where Spring Data
 * needs a {@code Jedis} object. {@code -Dboot.version} selects another version.
 */
@Tag("spring")
class OlderSpringDataIT {
  private static final String VERSION = System.getProperty("boot.version", BootBuild.BOOT_3);

  @TempDir private Path directory;

  @Test
  void theFactoryPassesTheSameTests() throws Exception {
    BootTests.run(
        directory,
        VERSION,
        SpringTransactionsIT.class,
        StreamListenerIT.class,
        StreamOutageIT.class,
        HiddenMarkersIT.class,
        FactorySettingsIT.class,
        SpringRecipesIT.class);
  }

  @Test
  void theReactiveCachePassesTheSameTests() throws Exception {
    BootTests.run(directory, VERSION, ReactiveCacheIT.class, ReactiveCacheBacklogIT.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, "4.0.0", BootBuild.BOOT_4})
  void theCacheWriterAndOpenPipelinesWorkOnEachVersion(String version) throws Exception {
    BootTests.run(directory, version, CacheWriterMethodTest.class, OpenPipelineIT.class);
  }
}
