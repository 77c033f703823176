package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The connections over which a participant reads the nodes without taking them over, by route. */
@NullMarked
final class Readers {
  private final Context context;
  private final Map<NodeAddress, Reader> readers = new TreeMap<>();

  /** One connection, and what is known through it. */
  static final class Reader {
    final NodeChannel channel;

    ElectionInput.@Nullable LinkLost loss;

    private Reader(Context context, NodeAddress node) {
      channel = context.connect(node, node, lost -> loss = lost);
    }

    /** Whether the node is so slow that further requests would only pile up. */
    boolean isBusy() {
      return channel.outstanding() >= 4;
    }
  }

  Readers(Context context) {
    this.context = context;
  }

  /** Connects if necessary. */
  Reader of(NodeAddress node) {
    Reader reader = readers.get(node);
    if (reader == null || !reader.channel.isOpen()) {
      reader = new Reader(context, node);
      readers.put(node, reader);
    }
    return reader;
  }

  void close() {
    readers.values().forEach(reader -> reader.channel.close());
    readers.clear();
  }
}
