package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.authentication.core.Token;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;

/**
 * Applies the client's TLS settings and credentials to one of Lettuce's channels, and identifies
 * its server.
 */
@NullMarked
final class ChannelHandshake {
  private final AdmittedMaster master;
  private final JedisClientConfig config;
  private final Optional<SslHandler> tls;
  private final Optional<CommandArgs<String, String>> credentials;

  /** Loads the current certificates and credentials, so it must not run on an event loop. */
  ChannelHandshake(AdmittedMaster master, JedisClientConfig config)
      throws IOException, GeneralSecurityException {
    this.master = master;
    this.config = config;
    credentials =
        credentials(
            config.getAuthXManager() == null
                ? config.getCredentialsProvider()
                : config.getAuthXManager());
    tls = master.newTlsEngine(config).map(SslHandler::new);
  }

  private static Optional<CommandArgs<String, String>> credentials(
      Supplier<RedisCredentials> supplier) {
    if (!(supplier instanceof RedisCredentialsProvider provider)) {
      return arguments(supplier.get());
    }
    try {
      provider.prepare();
      return arguments(provider.get());
    } finally {
      provider.cleanUp();
    }
  }

  private static Optional<CommandArgs<String, String>> arguments(@Nullable RedisCredentials login) {
    return login == null || login.getPassword() == null
        ? Optional.empty()
        : Optional.of(arguments(login.getUser(), new String(login.getPassword())));
  }

  private static CommandArgs<String, String> arguments(@Nullable String user, String password) {
    CommandArgs<String, String> arguments = new CommandArgs<>(StringCodec.UTF8);
    if (user != null) {
      arguments.addValue(user);
    }
    return arguments.addValue(password);
  }

  AdmittedMaster master() {
    return master;
  }

  /** Configures a channel that is not connected yet. */
  void prepare(Channel channel) {
    channel.config().setConnectTimeoutMillis(config.getConnectionTimeoutMillis());
    tls.ifPresent(channel.pipeline()::addFirst);
  }

  /** Completes normally if the connected channel leads to the admitted process. */
  CompletableFuture<?> run(Channel channel) {
    CompletableFuture<?> ready =
        tls.map(this::verified).orElse(CompletableFuture.completedFuture(true));
    if (credentials.isPresent()) {
      ready = ready.thenCompose(secure -> send(channel, CommandType.AUTH, credentials.get()));
    }
    return ready
        .thenCompose(
            authenticated ->
                send(channel, CommandType.INFO, new CommandArgs<>(StringCodec.UTF8).add("server"))
                    .exceptionally(denied -> ""))
        .thenAccept(
            info -> {
              if (!master.isDescribedBy(Objects.toString(info, "")) || !master.isCurrent()) {
                throw new RedisConnectionException(
                    "The process at " + master.socketAddress() + " is not the accepted master");
              }
            });
  }

  private CompletableFuture<Boolean> verified(SslHandler handler) {
    CompletableFuture<SSLEngine> established = new CompletableFuture<>();
    handler
        .handshakeFuture()
        .addListener(
            handshake -> {
              if (handshake.isSuccess()) {
                established.complete(handler.engine());
              } else {
                established.completeExceptionally(handshake.cause());
              }
            });
    return established.thenApply(
        engine -> {
          HostnameVerifier verifier = config.getHostnameVerifier();
          if (verifier != null && !verifier.verify(engine.getPeerHost(), engine.getSession())) {
            throw new RedisConnectionException(
                "The certificate is not for " + engine.getPeerHost());
          }
          return true;
        });
  }

  /** Authenticates an open channel with a renewed token. */
  static CompletableFuture<?> renew(Channel channel, Token token) {
    return send(channel, CommandType.AUTH, arguments(token.getUser(), token.getValue()));
  }

  private static CompletableFuture<String> send(
      Channel channel, CommandType type, CommandArgs<String, String> arguments) {
    AsyncCommand<String, String, String> command =
        new AsyncCommand<>(new Command<>(type, new StatusOutput<>(StringCodec.UTF8), arguments));
    channel.writeAndFlush(command);
    return command;
  }
}
