package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import redis.clients.authentication.core.Token;

/**
 * Connects one of Lettuce's channels to the admitted master. Lettuce sees no event until the {@link
 * ChannelHandshake} has succeeded. It therefore treats every failure as a refused connection, and
 * keeps its commands buffered.
 */
@NullMarked
final class MasterChannel extends ChannelDuplexHandler {
  private final Channel channel;
  private final MasterChannels channels;
  private final CompletableFuture<Boolean> admission = new CompletableFuture<>();
  private volatile @Nullable ChannelHandshake handshake;
  private boolean closedByLettuce;

  MasterChannel(Channel channel, MasterChannels channels) {
    this.channel = channel;
    this.channels = channels;
  }

  @Override
  public void connect(
      ChannelHandlerContext context,
      SocketAddress placeholder,
      @Nullable SocketAddress local,
      ChannelPromise connected) {
    admission.whenComplete(
        (admitted, failure) -> {
          if (failure != null) {
            channels.forgetMaster();
            connected.tryFailure(failure); // Netty then closes the channel.
          } else if (connected.trySuccess()) {
            context.fireChannelActive();
          }
        });
    Disposable search =
        channels
            .master()
            .flatMap(
                master -> Mono.fromCallable(() -> new ChannelHandshake(master, channels.config())))
            .subscribe(
                prepared -> context.executor().execute(() -> open(context, prepared)), this::fail);
    channel
        .closeFuture()
        .addListener(
            closed -> {
              search.dispose();
              fail(
                  new ConnectException(
                      "The connection was closed or timed out before the master answered"));
            });
  }

  private void open(ChannelHandlerContext context, ChannelHandshake prepared) {
    if (channel.isOpen()) {
      handshake = prepared;
      prepared.prepare(channel);
      context
          .connect(prepared.master().socketAddress())
          .addListener(
              attempt -> {
                if (!attempt.isSuccess()) {
                  fail(attempt.cause());
                }
              });
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    Objects.requireNonNull(handshake)
        .run(channel)
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                admission.complete(true);
              } else {
                fail(Objects.requireNonNullElse(failure.getCause(), failure));
              }
            });
  }

  /** Lettuce logs a {@code ConnectException} without a stack trace. */
  private void fail(Throwable cause) {
    admission.completeExceptionally(new ConnectException(cause.getMessage()).initCause(cause));
  }

  private boolean isAdmitted() {
    return admission.isDone() && !admission.isCompletedExceptionally();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (isAdmitted()) {
      context.fireExceptionCaught(cause);
    } else {
      fail(cause);
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise closed) {
    closedByLettuce = true;
    context.close(closed);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!closedByLettuce) {
      channels.forgetMaster();
    }
    if (isAdmitted()) {
      context.fireChannelInactive();
    }
  }

  /** Returns the process that the channel leads to. Lettuce writes nothing before that is known. */
  AdmittedMaster master() {
    return Objects.requireNonNull(handshake).master();
  }

  boolean isOutdated() {
    ChannelHandshake used = handshake;
    return used != null && !used.master().isCurrent();
  }

  /**
   * Closes the channel below TLS, which would wait for a frozen server to read. Lettuce then
   * reconnects.
   */
  void abort() {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first != null) {
      first.close();
    }
  }

  /** If the server rejects the token, the next connection attempt reports the error. */
  void renew(Token token) {
    admission
        .thenCompose(admitted -> ChannelHandshake.renew(channel, token))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                abort();
              }
            });
  }
}
