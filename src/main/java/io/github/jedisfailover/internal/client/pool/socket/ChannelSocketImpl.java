package io.github.jedisfailover.internal.client.pool.socket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Implements a client socket with {@link ChannelStreams}. It has no timeouts of its own, and
 * supports only what Jedis and TLS use.
 */
@NullMarked
final class ChannelSocketImpl extends SocketImpl {
  private final ChannelStreams streams;
  private final SocketChannel channel;

  ChannelSocketImpl(ChannelStreams streams) {
    this.streams = streams;
    channel = streams.channel();
  }

  /** Returns false if the JVM reaches the node through a SOCKS proxy, which a channel ignores. */
  static boolean canReach(InetSocketAddress node) {
    ProxySelector proxies = ProxySelector.getDefault();
    try {
      // A URI permits an underscore in an authority, but not in a host.
      String host = node.getHostString().replace('_', '-');
      URI uri = new URI("socket", null, host, node.getPort(), null, null, null);
      return proxies == null
          || proxies.select(uri).stream().noneMatch(proxy -> proxy.type() == Proxy.Type.SOCKS);
    } catch (URISyntaxException | RuntimeException e) {
      return false;
    }
  }

  @Override
  protected void create(boolean stream) {
    // The channel is already open.
  }

  @Override
  protected void connect(String host, int remotePort) throws IOException {
    connect(new InetSocketAddress(host, remotePort), 0);
  }

  @Override
  protected void connect(InetAddress host, int remotePort) throws IOException {
    connect(new InetSocketAddress(host, remotePort), 0);
  }

  @Override
  protected void connect(SocketAddress node, int timeout) throws IOException {
    streams.connect(node, timeout);
    address = ((InetSocketAddress) node).getAddress();
    port = ((InetSocketAddress) node).getPort();
    localport = channel.socket().getLocalPort();
  }

  @Override
  protected void bind(InetAddress host, int localPort) throws IOException {
    channel.bind(new InetSocketAddress(host, localPort));
  }

  @Override
  protected void listen(int backlog) throws IOException {
    throw new SocketException("A client socket cannot listen");
  }

  @Override
  protected void accept(SocketImpl accepted) throws IOException {
    throw new SocketException("A client socket cannot accept connections");
  }

  @Override
  protected InputStream getInputStream() {
    return streams.input();
  }

  @Override
  protected OutputStream getOutputStream() {
    return streams.output();
  }

  @Override
  protected int available() throws IOException {
    return streams.input().available();
  }

  @Override
  protected void shutdownInput() throws IOException {
    channel.shutdownInput();
  }

  @Override
  protected void shutdownOutput() throws IOException {
    channel.shutdownOutput();
  }

  @Override
  protected void close() throws IOException {
    streams.close();
  }

  @Override
  protected void sendUrgentData(int data) throws IOException {
    channel.socket().sendUrgentData(data);
  }

  @Override
  protected Set<SocketOption<?>> supportedOptions() {
    return channel.supportedOptions();
  }

  @Override
  protected <T> void setOption(SocketOption<T> option, T value) throws IOException {
    channel.setOption(option, value);
  }

  @Override
  public void setOption(int option, Object value) throws SocketException {
    Socket socket = channel.socket();
    switch (option) {
      case TCP_NODELAY -> socket.setTcpNoDelay((Boolean) value);
      case SO_KEEPALIVE -> socket.setKeepAlive((Boolean) value);
      case SO_REUSEADDR -> socket.setReuseAddress((Boolean) value);
      case SO_SNDBUF -> socket.setSendBufferSize((Integer) value);
      case SO_RCVBUF -> socket.setReceiveBufferSize((Integer) value);
      case IP_TOS -> socket.setTrafficClass((Integer) value);
      case SO_LINGER ->
          socket.setSoLinger(
              value instanceof Integer, value instanceof Integer seconds ? seconds : 0);
      default -> throw new SocketException("Unsupported socket option " + option);
    }
  }

  @Override
  protected <T> T getOption(SocketOption<T> option) throws IOException {
    return channel.getOption(option);
  }

  @Override
  public Object getOption(int option) throws SocketException {
    Socket socket = channel.socket();
    return switch (option) {
      case TCP_NODELAY -> socket.getTcpNoDelay();
      case SO_KEEPALIVE -> socket.getKeepAlive();
      case SO_REUSEADDR -> socket.getReuseAddress();
      case SO_SNDBUF -> socket.getSendBufferSize();
      case SO_RCVBUF -> socket.getReceiveBufferSize();
      case IP_TOS -> socket.getTrafficClass();
      case SO_LINGER -> socket.getSoLinger();
      case SO_BINDADDR -> socket.getLocalAddress();
      default -> throw new SocketException("Unsupported socket option " + option);
    };
  }
}
