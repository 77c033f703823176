package io.github.jedisfailover.internal.base.jedis;

import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Detects the Java agents that may trace Jedis. They instrument {@code sendCommand} (OpenTelemetry,
 * Elastic) or {@code executeCommand} (Datadog) of Jedis' {@code Connection}.
 */
@NullMarked
public final class JavaAgents {
  /**
   * Whether the library must decide which commands pass through those methods. It is a constant, so
   * that the checks cost nothing without an agent.
   */
  public static final boolean PRESENT =
      (traceJedis() || isAnyOnCommandLine()) && ConnectionFields.areAccessible();

  private JavaAgents() {}

  /** Returns whether one of those three agents runs, even if it was attached at runtime. */
  public static boolean traceJedis() {
    return openTelemetryTracesJedis()
        || Stream.of(
                "datadog/trace/bootstrap/AgentBootstrap.class",
                "co/elastic/apm/agent/premain/AgentMain.class")
            .anyMatch(main -> ClassLoader.getSystemResource(main) != null);
  }

  /** Returns whether OpenTelemetry's agent runs with its Jedis instrumentation enabled. */
  public static boolean openTelemetryTracesJedis() {
    return AgentCheck.ofThisJvm().makesSpansOfJedis();
  }

  private static boolean isAnyOnCommandLine() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-javaagent:"));
  }
}
