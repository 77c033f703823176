package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The connection for Spring Data up to 4.0, which needs a {@code Jedis} object. */
@NullMarked
final class JedisObjectConnection extends CorrectedConnection {
  private final JedisOverClient adapter;

  JedisObjectConnection(JedisOverClient adapter, Translation translation) {
    super(adapter, translation);
    this.adapter = adapter;
  }

  @Override
  boolean isBatching() {
    return isPipelined() || isQueueing();
  }

  @Override
  void edit(@Nullable CommandEdit edit) {
    adapter.edit(edit);
  }
}
