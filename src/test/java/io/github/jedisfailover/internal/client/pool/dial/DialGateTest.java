package io.github.jedisfailover.internal.client.pool.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.exceptions.JedisConnectionException;

class DialGateTest {
  static Stream<Arguments> failures() {
    return Stream.of(
        arguments(new ConnectException("Connection refused"), true, true),
        arguments(new UnknownHostException("redis-0"), true, false),
        arguments(new NoRouteToHostException("No route to host"), false, false),
        arguments(new ConnectException("Connection timed out"), false, false),
        arguments(new SocketTimeoutException("Connect timed out"), false, false));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void onlyAQuickFailureIsSharedAndOnlyARefusalShowsThatNoProcessListens(
      IOException cause, boolean shared, boolean noListener) {
    DialGate gate = new DialGate(MonotonicClock.SYSTEM);
    long start = MonotonicClock.SYSTEM.nanos();
    JedisConnectionException failure = new JedisConnectionException("Failed to connect");
    failure.addSuppressed(cause);

    assertThatThrownBy(
            () ->
                gate.connect(
                    () -> {
                      throw failure;
                    }))
        .isSameAs(failure);

    assertThat(gate.isRefusing()).isEqualTo(shared);
    assertThat(gate.hadNoListenerSince(start)).isEqualTo(noListener);
  }
}
