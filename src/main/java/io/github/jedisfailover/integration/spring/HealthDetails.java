package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.health.HealthReport;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Converts a health report to the details that the health endpoint shows. */
@NullMarked
final class HealthDetails {
  private HealthDetails() {}

  static Map<String, Object> of(HealthReport report) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("client", report.client());
    details.put("masterName", report.masterName());
    details.put("epoch", report.epoch());
    if (!report.reasons().isEmpty()) {
      details.put("reasons", report.reasons());
    }
    details.put("nodes", nodes(report));
    if (!report.voters().isEmpty()) {
      details.put("voters", voters(report));
    }
    return details;
  }

  private static Map<String, Object> nodes(HealthReport report) {
    Map<String, Object> nodes = new LinkedHashMap<>();
    report
        .nodes()
        .forEach(
            n ->
                nodes.put(
                    n.address().toString(),
                    Map.of(
                        "role",
                        n.role().name(),
                        "status",
                        n.status().name(),
                        "detail",
                        n.detail())));
    return nodes;
  }

  private static Map<String, Object> voters(HealthReport report) {
    Map<String, Object> voters = new LinkedHashMap<>();
    report
        .voters()
        .forEach(
            v ->
                voters.put(
                    v.address().toString(),
                    Map.of("self", v.self(), "status", v.status().name(), "detail", v.detail())));
    return voters;
  }
}
