package io.github.jedisfailover.internal.client.pool.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RetainedInputTest {
  private final AtomicBoolean closed = new AtomicBoolean();

  @Test
  void closingDuringAReadNeitherWaitsNorLosesInput() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket socket = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket peer = server.accept()) {
      Semaphore reads = new Semaphore(0);
      RetainedInput input =
          new RetainedInput(
              new FilterInputStream(socket.getInputStream()) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                  reads.acquireUninterruptibly();
                  return in.read(into, offset, length);
                }
              },
              socket);
      byte[] received = new byte[3];
      FutureTask<Integer> reader = new FutureTask<>(() -> input.read(received, 0, 1));
      new Thread(reader).start();
      peer.getOutputStream().write(new byte[] {1, 2, 3});
      await().until(() -> reads.hasQueuedThreads() && input.available() == 3);

      input.close();
      reads.release(10);

      assertThat(Waits.resultOf(reader)).isOne();
      assertThat(socket.isClosed()).isTrue();
      assertThat(input.read(received, 1, 2)).isEqualTo(2);
      assertThat(received).containsExactly(1, 2, 3);
      assertThatThrownBy(() -> input.read(received, 0, 1)).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void theRetainedBytesAreLimited() throws IOException {
    InputStream plenty = new ByteArrayInputStream(new byte[RetainedInput.MAX_BYTES + 1]);
    RetainedInput input = new RetainedInput(plenty, () -> closed.set(true));
    input.close();
    assertThat(input.available()).isEqualTo(RetainedInput.MAX_BYTES);
    assertThat(closed).isTrue();
  }

  @Test
  void aFullHeapDoesNotPreventClosing() throws IOException {
    InputStream failing =
        new ByteArrayInputStream(new byte[1]) {
          @Override
          public int read(byte[] into) {
            throw new OutOfMemoryError("injected");
          }
        };
    new RetainedInput(failing, () -> closed.set(true)).close();
    assertThat(closed).isTrue();
  }
}
