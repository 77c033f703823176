package io.github.jedisfailover.testsupport;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Gives every {@code await()} the limit {@link Waits#DEFAULT}. JUnit loads it as a service. */
public final class DefaultWait implements LauncherSessionListener {
  @Override
  public void launcherSessionOpened(LauncherSession session) {
    Awaitility.setDefaultTimeout(Waits.DEFAULT);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(20));
  }
}
