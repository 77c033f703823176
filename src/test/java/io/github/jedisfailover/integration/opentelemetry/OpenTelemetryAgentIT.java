package io.github.jedisfailover.integration.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenTelemetry's own agent with a client, in a process of its own. */
@Tag("client")
class OpenTelemetryAgentIT {
  private static final String OURS = "io.github.jedisfailover";
  private static final String THEIRS = "io.opentelemetry.jedis-4.0";

  /** As the agent's exporter for the console prints it. */
  private static final Pattern SPAN =
      Pattern.compile(
          "'([^']+)' : \\w+ \\w+ CLIENT \\[tracer: ([^:]+):.*AttributesMap\\{data=\\{(.*)}, ");

  private record Span(String tracer, String name, Set<String> attributes) {
    static Span of(MatchResult line) {
      Set<String> attributes =
          Arrays.stream(line.group(3).split(", "))
              .map(a -> a.substring(0, a.indexOf('=')))
              .filter(a -> !a.startsWith("thread."))
              .collect(Collectors.toSet());
      return new Span(line.group(2), line.group(1), attributes);
    }
  }

  @Test
  void whereItMakesSpansWeMakeNone() throws Exception {
    List<Span> spans = run();
    assertThat(spans).allMatch(s -> s.tracer().equals(THEIRS));
    assertThat(
            spans.stream().map(Span::name).filter(n -> !n.matches("HELLO|CLIENT|INFO|PING|ROLE")))
        .as("one for each command of the program")
        .containsExactly("SET", "GET", "INCR", "INCR", "MULTI", "INCR", "INCR", "EXEC");
  }

  @Test
  void whereItsAreTurnedOffOursAreThere() throws Exception {
    List<Span> spans = run("-Dotel.instrumentation.jedis.enabled=false");
    assertThat(spans).allMatch(s -> s.tracer().equals(OURS));
    assertThat(spans.stream().map(Span::name))
        .containsExactly("SET", "GET", "PIPELINE INCR", "MULTI INCR");
    assertThat(spans.get(0).attributes())
        .containsExactlyInAnyOrder(
            "db.system.name",
            "db.operation.name",
            "db.namespace",
            "server.address",
            "server.port",
            "jedis.failover.client",
            "jedis.failover.node.role",
            "jedis.failover.retries");
  }

  private static List<Span> run(String... settings) throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      List<String> command = new ArrayList<>();
      command.addAll(List.of("-Xmx256m", "-Dotel.traces.exporter=console"));
      command.addAll(List.of(settings));
      command.add(SpansProgram.class.getName());
      Arrays.stream(servers.group(1).addresses()).map(NodeAddress::toString).forEach(command::add);
      try (AgentJvm jvm = new AgentJvm(servers.scratch("agent"), ChildJvm.classPath(), command)) {
        return SPAN.matcher(jvm.finish()).results().map(Span::of).toList();
      }
    }
  }
}
