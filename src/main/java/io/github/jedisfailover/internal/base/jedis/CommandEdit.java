package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandObject;

/** Changes the arguments or the builder of a command that another library has built. */
@NullMarked
public interface CommandEdit {
  <T> CommandObject<T> apply(CommandObject<T> command);
}
