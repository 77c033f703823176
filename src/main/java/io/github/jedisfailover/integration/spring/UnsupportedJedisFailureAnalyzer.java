package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.exceptions.UnsupportedJedisException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says what to write where. */
final class UnsupportedJedisFailureAnalyzer
    extends AbstractFailureAnalyzer<UnsupportedJedisException> {
  @Override
  protected FailureAnalysis analyze(Throwable root, UnsupportedJedisException unsupported) {
    String needed = unsupported.needed();
    return new FailureAnalysis(
        (BootVersions.isTooOld() ? BootVersions.problem() + ". " : "")
            + "Jedis Failover needs Jedis "
            + needed
            + " or later, but the Jedis on the class path is "
            + unsupported.found()
            + ": the build's dependency management selects that version.",
        BootVersions.remedy()
            + ". Spring Data Redis may not work with a Jedis version that you select."
            + "\n\nIf the application builds its own client and Spring Data does not use Jedis, you"
            + " can instead declare this dependency in the application's own pom.xml or"
            + " build.gradle (with platform instead of enforcedPlatform):\n\n    redis.clients:jedis:"
            + needed
            + "\n\nIf a dependency needs the older Jedis, see other-clients.md#older-jedis in the"
            + " manual.",
        unsupported);
  }
}
