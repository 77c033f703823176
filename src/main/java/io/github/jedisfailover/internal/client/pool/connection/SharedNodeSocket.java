package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.client.pool.multiplex.SharedSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.NullMarked;

/** Presents a {@link NodeConnection} as the socket of a shared connection. */
@NullMarked
public record SharedNodeSocket(NodeConnection connection, LiveConnections live)
    implements SharedSocket {
  @Override
  public InputStream input() throws IOException {
    return connection.socket().input();
  }

  @Override
  public OutputStream output() throws IOException {
    return connection.socket().output();
  }

  @Override
  public boolean mayHaveEnded() {
    return live.ends() != connection.endsKnown();
  }

  @Override
  public boolean leftUnread(RuntimeException failure) {
    return connection.leftUnread(failure);
  }

  @Override
  public void failed(Throwable failure) {
    connection.socket().failed(failure);
  }

  @Override
  public void cut() {
    connection.cut();
  }
}
