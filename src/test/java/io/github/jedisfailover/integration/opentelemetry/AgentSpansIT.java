package io.github.jedisfailover.integration.opentelemetry;

import static io.github.jedisfailover.integration.opentelemetry.MultiplexedProgram.CALLS;

import io.github.jedisfailover.matrix.OtherJedis;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenTelemetry's agent sees each multiplexed call once, and none of the library's commands. */
@NeedsRedis7("PEXPIRETIME")
class AgentSpansIT {
  private static final String EXPORTED = "OtlpJsonLoggingSpanExporter - ";
  private static final int STATUS_ERROR = 2;
  private static final int KIND_CLIENT = 3;

  @TempDir Path directory;

  /** The trace is the name of the parent span, or empty. */
  private record Span(String trace, String name, String server, boolean failed, long millis) {}

  @Test
  void eachCallHasOneSpanAndAnIdleLeaderHasNone() throws IOException {
    check(false);
  }

  @Test
  @Tag("client")
  void theOldestJedisHasTheSameSpans() throws IOException {
    check(true);
  }

  private void check(boolean oldest) throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode master = group.master();
      master.command("SET", "text", "no number");
      master.command("SETRANGE", "large", "2000000", "end");
      master.command("CONFIG", "SET", "maxmemory", "1gb");
      master.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");

      List<Span> spans = run(group, oldest);

      Map<String, List<Span>> traces = spans.stream().collect(Collectors.groupingBy(Span::trace));
      SoftAssertions softly = new SoftAssertions();
      softly.assertThat(traces.get("")).as("outside the program's traces").isNull();
      for (String prefix : List.of("", MultiplexedProgram.MARKED)) {
        for (String trace :
            List.of("write", "error", "replicated", oldest ? "write" : "template")) {
          softly
              .assertThat(traces.get(prefix + trace))
              .as(prefix + trace)
              .hasSize(CALLS)
              .allMatch(s -> s.name().equals("INCR") && s.failed() == trace.equals("error"))
              .allMatch(s -> s.server().equals(master.address().toString()));
        }
        softly
            .assertThat(traces.get(prefix + "guarded"))
            .allMatch(s -> s.name().matches("INCR|STRLEN"))
            .anyMatch(s -> !s.server().equals(master.address().toString()));
        softly.assertThat(traces.get(prefix + "diverted")).hasSize(1).noneMatch(Span::failed);
        softly
            .assertThat(traces.get(prefix + "slow"))
            .anyMatch(
                s -> s.name().equals("INCR") && s.millis() > MultiplexedProgram.PAUSE_MILLIS / 10);
      }
      // A read that a replica is too far behind for is sent again, and each attempt has a span.
      for (RedisNode node : group.nodes()) {
        softly
            .assertThat(spans)
            .filteredOn(s -> s.trace().endsWith("guarded") && s.name().equals("STRLEN"))
            .filteredOn(s -> s.server().equals(node.address().toString()))
            .hasSize((int) node.calls("strlen"));
      }
      softly.assertThat(master.calls("get")).as("both sent again on the pool").isGreaterThan(3);
      softly
          .assertThat(traces.get("pooled"))
          .extracting(Span::name)
          .containsExactlyInAnyOrder("INCR", "DECR", "DECRBY", "MULTI", "INCRBY", "EXEC");
      checkJedisTypes(softly, traces, master, oldest);
      softly.assertThat(traces.get("last")).extracting(Span::name).containsExactly("INCR");
      softly.assertThat(master.calls("pexpireat")).as("markers").isGreaterThan(CALLS);
      softly.assertThat(spans).noneMatch(s -> s.name().matches("SET|PEXPIRE.*|DEL|EVAL|SELECT"));
      softly.assertAll();
    }
  }

  /**
   * With plain Jedis, the agent makes one span of a {@code Pipeline} and one of a {@code
   * Transaction}. It names a transaction of one command after that command.
   */
  private static void checkJedisTypes(
      SoftAssertions softly, Map<String, List<Span>> traces, RedisNode master, boolean oldest) {
    List<String> types =
        oldest
            ? List.of("asPool", "bound", "Boot")
            : List.of("asPool", "bound", "Boot", "RedisClient");
    for (String prefix : List.of("", MultiplexedProgram.MARKED, MultiplexedProgram.POOLED)) {
      for (String type : types) {
        softly
            .assertThat(traces.get(prefix + type))
            .as(prefix + type)
            .allMatch(s -> s.server().equals(master.address().toString()))
            .extracting(Span::name)
            .containsExactlyInAnyOrder(
                "INCR", type.equals("bound") ? "WATCH" : "PIPELINE", "INCRBY");
      }
    }
  }

  private List<Span> run(RedisGroup group, boolean oldest) throws IOException {
    String classPath =
        oldest ? OtherJedis.classPaths().findFirst().orElseThrow() : ChildJvm.classPath();
    List<String> arguments =
        List.of(
            "-Dotel.traces.exporter=logging-otlp",
            MultiplexedProgram.class.getName(),
            Stream.of(group.addresses())
                .map(NodeAddress::toString)
                .collect(Collectors.joining(",")),
            Boolean.toString(!oldest));
    try (AgentJvm jvm = new AgentJvm(directory, classPath, arguments)) {
      jvm.awaitThat("the program is idle", () -> jvm.output().contains(MultiplexedProgram.IDLE));
      RedisNode replica = group.replicas().get(0);
      long heartbeats = replica.calls("publish");
      jvm.awaitThat("the leader sends heartbeats", () -> replica.calls("publish") > heartbeats + 3);
      jvm.awaitThat("the client touches keys", () -> group.master().calls("touch") > 0);
      jvm.awaitThat(
          "the idle clients delete their marker keys", () -> Markers.at(group.master()).isEmpty());
      return clientSpans(jvm.finish().lines().toList());
    }
  }

  private static List<Span> clientSpans(List<String> lines) {
    List<JSONObject> all =
        lines.stream()
            .filter(line -> line.contains(EXPORTED))
            .map(line -> new JSONObject(line.substring(line.indexOf(EXPORTED) + EXPORTED.length())))
            .flatMap(batch -> objects(batch, "scopeSpans"))
            .flatMap(scope -> objects(scope, "spans"))
            .toList();
    Map<String, String> names = new HashMap<>();
    all.forEach(span -> names.put(span.getString("spanId"), span.getString("name")));
    List<Span> spans = new ArrayList<>();
    for (JSONObject span : all) {
      if (span.getInt("kind") == KIND_CLIENT) {
        spans.add(
            new Span(
                names.getOrDefault(span.optString("parentSpanId"), ""),
                span.getString("name"),
                attribute(span, "server.address") + ":" + attribute(span, "server.port"),
                span.getJSONObject("status").optInt("code") == STATUS_ERROR,
                (span.getLong("endTimeUnixNano") - span.getLong("startTimeUnixNano")) / 1_000_000));
      }
    }
    return spans;
  }

  private static String attribute(JSONObject span, String key) {
    return objects(span, "attributes")
        .filter(attribute -> attribute.getString("key").equals(key))
        .flatMap(attribute -> attribute.getJSONObject("value").toMap().values().stream())
        .map(Object::toString)
        .collect(Collectors.joining());
  }

  private static Stream<JSONObject> objects(JSONObject parent, String key) {
    JSONArray array = parent.getJSONArray(key);
    return IntStream.range(0, array.length()).mapToObj(array::getJSONObject);
  }
}
