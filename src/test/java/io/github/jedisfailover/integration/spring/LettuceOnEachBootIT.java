package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.equivalence.LettuceEquivalenceIT;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats the tests for applications that come from Lettuce on Boot 3.5 to 4.2. */
@Tag("spring")
class LettuceOnEachBootIT {
  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, "4.0.9", "4.1.4", BootBuild.BOOT_4})
  void theApplicationKeepsWorking(String version, @TempDir Path directory) throws Exception {
    BootTests.run(
        directory,
        version,
        LettuceEquivalenceIT.class,
        DriverRulesIT.class,
        LettuceHabitsIT.class,
        LettucePropertiesIT.class,
        QueueWorkersIT.class,
        LettuceExceptionsIT.class,
        CompatibilitySettingIT.class,
        RedisHealthIT.class,
        ListenerContainerIT.class,
        SpringConsumersIT.class,
        StreamOutageIT.class,
        AddressOverrideTest.class,
        AddressOverrideIT.class);
  }

  @Tag("alone")
  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, "4.0.9"})
  void aRefreshWaitsForCalls(String version, @TempDir Path directory) throws Exception {
    BootTests.run(directory, version, RefreshGraceIT.class);
  }
}
