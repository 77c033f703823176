package io.github.jedisfailover.released;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologySource;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** JMX consoles and scripts still find the client's MBean. */
class ReleasedMBeanTest {
  private static final String OURS = "io.github.jedisfailover:name=\"released\",*";

  @Test
  void theNameAttributesAndOperationsStayCompatible() throws JMException {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    Facts facts = new Facts();
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .clientName("released")
            .nodes("127.0.0.1:1")
            .source(new EmptySource())
            .startTimeout(Duration.ZERO)
            .jmx(true)
            .build();
    try {
      for (ObjectName name : server.queryNames(new ObjectName(OURS), null)) {
        facts.add(name.toString());
        tell(facts, server.getMBeanInfo(name));
      }
    } finally {
      client.close();
    }
    ReleasedList.of("mbean").check(facts);
  }

  private static void tell(Facts facts, MBeanInfo bean) {
    for (MBeanAttributeInfo attribute : bean.getAttributes()) {
      facts.add(attribute.getName() + " is " + attribute.getType());
      if (attribute.isWritable()) {
        facts.add(attribute.getName() + " may be set");
      }
    }
    for (MBeanOperationInfo operation : bean.getOperations()) {
      facts.add(
          Stream.of(operation.getSignature())
              .map(MBeanParameterInfo::getType)
              .collect(
                  Collectors.joining(
                      ", ", operation.getName() + "(", "): " + operation.getReturnType())));
    }
  }

  /** A topology source without nodes. */
  private static final class EmptySource implements TopologySource {
    @Override
    public void start(Consumer<TopologySnapshot> sink) {
      sink.accept(TopologySnapshot.UNKNOWN);
    }

    @Override
    public void hint(NodeAddress node) {
      // There is no topology to refresh.
    }

    @Override
    public void close() {
      // nothing is open
    }
  }
}
