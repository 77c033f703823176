package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;

/** Forwards one local port to each node of a group, as {@code ssh -L} does. */
public final class ForwardedPorts implements AutoCloseable {
  private final List<SlowLink> links;

  public ForwardedPorts(RedisGroup group) {
    links = group.nodes().stream().map(node -> SlowLink.to(node, Duration.ZERO)).toList();
  }

  /** Returns the local addresses, in the order of the nodes. */
  public NodeAddress[] addresses() {
    return links.stream().map(SlowLink::address).toArray(NodeAddress[]::new);
  }

  @Override
  public void close() {
    links.forEach(SlowLink::close);
  }
}
