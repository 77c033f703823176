package io.github.jedisfailover.integration.spring;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link ExpectedMembersTest} on each supported Boot version, with the Jedis that it manages.
 */
@Tag("spring")
class ExpectedMembersIT {
  @ParameterizedTest
  @CsvSource({
    BootBuild.BOOT_3 + ", 3.52.0",
    "4.0.9, 4.9.0",
    "4.1.4, 4.9.0",
    BootBuild.BOOT_4 + ", 4.9.0"
  })
  void eachMemberExists(String boot, String redisson, @TempDir Path directory) throws Exception {
    BootTests.run(
        directory,
        boot,
        List.of(
            "org.springframework.session:spring-session-data-redis",
            "org.redisson:redisson-spring-boot-starter:" + redisson),
        ExpectedMembersTest.class);
  }
}
