package io.github.jedisfailover.internal.client.pool.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** These tests use real sockets, so a test hangs if a timeout is not enforced. */
@Timeout(30)
class WatchedSocketTest {
  private static final int NEVER = 60_000;

  private final DaemonThreads threads = new DaemonThreads("watched");
  private final TimeoutWatch watch = new TimeoutWatch();
  private final List<Socket> opened = new ArrayList<>();
  private ServerSocket server;

  @BeforeEach
  void start() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    watch.start(threads);
  }

  @AfterEach
  void end() throws IOException {
    for (Socket socket : opened) {
      socket.close();
    }
    server.close();
    threads.close();
  }

  private Socket connected(int millis) throws IOException {
    Socket socket = new WatchedSocket(watch, () -> {});
    opened.add(socket);
    socket.setSoTimeout(millis);
    socket.connect(server.getLocalSocketAddress(), NEVER);
    return socket;
  }

  private static void assertTimesOut(Socket socket, int millis) {
    long begin = System.nanoTime();
    assertThatThrownBy(() -> socket.getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
    assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin))
        .isGreaterThanOrEqualTo(millis);
  }

  @Test
  @Tag("slow") // It asserts elapsed time.
  void aReadTimeoutClosesTheSocket() throws IOException {
    Socket socket = connected(50);

    assertTimesOut(socket, 50);

    assertThat(socket.isClosed()).isTrue();
    assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
  }

  @Test
  @Tag("slow") // It asserts elapsed time.
  void remembersThatAReadTimedOut() throws IOException {
    WatchedSocket socket = (WatchedSocket) connected(50);
    assertThat(socket.hasTimedOut()).isFalse();

    assertTimesOut(socket, 50);

    assertThat(socket.hasTimedOut()).isTrue();
  }

  @Test
  @Tag("slow") // It asserts elapsed time.
  void aShorterTimeoutDoesNotWaitForALongerOne() throws Exception {
    Socket patient = connected(NEVER);
    threads.start("patient", () -> assertThatThrownBy(() -> patient.getInputStream().read()));
    Socket hasty = connected(30);

    assertTimesOut(hasty, 30);

    assertThat(patient.isClosed()).isFalse();
  }

  @Test
  @Tag("slow") // It asserts elapsed time.
  void aTimelyReplyCancelsTheTimeout() throws Exception {
    Socket socket = connected(300);
    Socket peer = server.accept();
    opened.add(peer);
    for (int i = 0; i < 3_000; i++) {
      peer.getOutputStream().write(i);
      assertThat(socket.getInputStream().read()).isEqualTo(i & 0xff);
    }

    socket.setSoTimeout(0);
    assertThat(socket.isClosed()).isFalse();
    assertTimesOut(connected(350), 350);
    assertThat(socket.isClosed()).as("nobody waited on it").isFalse();
  }

  @Test
  void aReadTimeoutInvokesTheCallbackAndFailsOnlyIfItThrows() throws Exception {
    WatchedSocket socket = (WatchedSocket) connected(30);
    Socket peer = server.accept();
    opened.add(peer);
    AtomicInteger silences = new AtomicInteger();
    socket.onSilence(
        () -> {
          if (silences.incrementAndGet() == 2) {
            answer(peer);
          }
        });

    assertThat(socket.getInputStream().read()).isEqualTo(7);
    assertThat(silences).hasValue(2);

    socket.onSilence(
        () -> {
          throw new IllegalStateException("enough");
        });
    assertThatThrownBy(() -> socket.getInputStream().read())
        .isInstanceOf(IOException.class)
        .hasRootCauseMessage("enough");
  }

  private static void answer(Socket peer) {
    try {
      peer.getOutputStream().write(7);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void connectingTimesOutIfTheServersBacklogIsFull() throws IOException {
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 100; i++) { // The loop fills the server's backlog.
                  Socket socket = new WatchedSocket(watch, () -> {});
                  opened.add(socket);
                  socket.connect(full.getLocalSocketAddress(), 100);
                }
              })
          .isInstanceOf(SocketTimeoutException.class)
          .hasMessageContaining("Connect timed out");
    }
  }

  @Test
  void aCloseByAnotherThreadIsNotReportedAsATimeout() throws Exception {
    Socket socket = connected(NEVER);
    threads.start(
        "closer",
        () -> {
          try {
            socket.close();
          } catch (IOException e) {
            throw new IllegalStateException(e);
          }
        });

    assertThatThrownBy(() -> socket.getInputStream().read())
        .isInstanceOf(SocketException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  @Test
  @Tag("slow") // It asserts elapsed time.
  void aReadTimesOutEvenIfTheWatchThreadIsNotRunning() throws IOException {
    TimeoutWatch none = new TimeoutWatch();
    try (Socket socket = new WatchedSocket(none, () -> {})) {
      socket.setSoTimeout(30);
      socket.connect(server.getLocalSocketAddress(), NEVER);

      assertTimesOut(socket, 30);
    }
  }

  @Test
  void aBlockedWriteTimesOutAndClosesTheSocket() throws IOException {
    WatchedSocket socket = (WatchedSocket) connected(50);

    assertThatThrownBy(() -> socket.getOutputStream().write(new byte[32 << 20]))
        .isInstanceOf(SocketTimeoutException.class);
    assertThat(socket.isClosed()).isTrue();
  }
}
