package io.github.jedisfailover.integration.spring;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

/** The library's default for the order of Boot's health statuses. */
@NullMarked
final class StatusOrder {
  static final String PROPERTY = "management.endpoint.health.status.order";

  /** It is a list, so that it differs from an application's text with the same statuses. */
  static final List<String> DEFAULT =
      List.of("down", "out-of-service", "degraded", "up", "unknown");

  private StatusOrder() {}

  /** Returns whether the default is in force, because the application sets no order. */
  static boolean isDefaultIn(Environment environment) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(PROPERTY);
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source.getConfigurationProperty(name.append("[0]")) != null) {
        return false;
      }
      ConfigurationProperty order = source.getConfigurationProperty(name);
      if (order != null) {
        return DEFAULT.equals(order.getValue());
      }
    }
    return false;
  }
}
