package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A source that notices nothing. */
@NullMarked
final class ManualSource implements BuiltInSource {
  volatile MasterProcess process = MasterProcess.HELD;
  volatile String trouble = "";

  @Override
  public String trouble(NodeAddress master) {
    return trouble;
  }

  @Override
  public MasterProcess masterProcess() {
    return process;
  }

  @Override
  public Opinions opinions() {
    return Opinions.ofSingleServer("");
  }

  @Override
  public void start(Consumer<TopologySnapshot> sink) {}

  @Override
  public void hint(NodeAddress node) {}

  @Override
  public void close() {}
}
