package io.github.jedisfailover.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.monitor.embedded.MonitorRuntime;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings and errors of an embedded monitor's startup. */
class MonitorStartupTest {
  private static final String SHARE =
      "remove 'listen' and 'stateDirectory' here, or share one EmbeddedMonitor.";

  @TempDir private Path directory;
  private NodeAddress first;
  private NodeAddress second;

  @BeforeEach
  void findFreePorts() throws IOException {
    try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket two = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      first = new NodeAddress("127.0.0.1", one.getLocalPort());
      second = new NodeAddress("127.0.0.1", two.getLocalPort());
    }
  }

  @Test
  void warnsOnceIfOneOfSeveralMonitorsHasNoStateDirectory() {
    assertThat(warnings(both().listen(first)))
        .singleElement()
        .asString()
        .contains("The monitor has no state directory", "Set 'stateDirectory'");
  }

  @Test
  void doesNotWarnWithAStateDirectoryOrAsTheOnlyMonitor() {
    assertThat(warnings(both().listen(first).stateDirectory(directory))).isEmpty();
    assertThat(warnings(MonitorConfig.builder().voters(first).listen(first))).isEmpty();
  }

  @Test
  void theSameListenAddressTwice() {
    try (MonitorRuntime running = start(both().listen(first))) {
      String message =
          "Cannot start the monitor: %s is already in use. If another client or JVM on this host runs that monitor, %s"
              .formatted(running.me(), SHARE);
      assertThat(failure(both().listen(first))).isEqualTo(message);
      assertThat(failure(MonitorConfig.builder().voters(first).listen("auto"))).isEqualTo(message);
    }
  }

  @Test
  void listenAutoWhenAllMonitorsOfTheHostRun() {
    MonitorConfig.Builder auto = both().listen("auto");
    try (MonitorRuntime one = start(auto);
        MonitorRuntime two = start(auto)) {
      assertThat(failure(auto))
          .startsWith("Cannot start the monitor: 'listen' is auto")
          .contains("already in use: " + List.of(one.me(), two.me()))
          .endsWith(SHARE);
    }
  }

  @Test
  void anUnusableStateDirectoryIsNamedWithTheReason() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(failure(both().listen(first).stateDirectory(file)))
        .startsWith("Cannot start the monitor: stateDirectory " + file + " cannot be used")
        .contains("FileAlreadyExistsException", "Choose a directory");
  }

  private MonitorConfig.Builder both() {
    return MonitorConfig.builder().voters(first, second);
  }

  private static MonitorRuntime start(MonitorConfig.Builder config) {
    EventDispatcher events = new EventDispatcher("startup", List.of());
    MonitorRuntime monitor =
        new MonitorRuntime("startup", config.build(), events, FailoverMetrics.NONE);
    monitor.start();
    return monitor;
  }

  private static String failure(MonitorConfig.Builder config) {
    return assertThatIllegalStateException()
        .isThrownBy(() -> start(config).close())
        .actual()
        .getMessage();
  }

  private static List<String> warnings(MonitorConfig.Builder config) {
    try (LogLines log = LogLines.from(Level.WARN)) {
      start(config).close();
      return log.with("[startup]");
    }
  }
}
