package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** One voter that can be asked for its word. Used by one thread, but for {@link #close()}. */
@NullMarked
public interface LeaseVoter extends AutoCloseable {
  /**
   * @param master whose voters' last votes are of interest
   * @return empty if it knows nothing of the group, or does not tell
   * @throws redis.clients.jedis.exceptions.JedisException if it does not answer
   */
  Optional<VoterStatus> ask(NodeAddress master);

  /** Nobody will ask it for a while. */
  void release();

  /** From any thread: ends a question under way, and lets no later one succeed. */
  @Override
  void close();
}
