package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.runtime.OptionalModules;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Has {@code DEGRADED} counted in the health of the whole, between out-of-service and up: a status
 * that is not in this list is left out. A list of the application's own counts more.
 */
final class HealthStatusDefaults implements EnvironmentPostProcessor {
  static {
    OptionalModules.makeReadable(); // Boot loads this class before the auto-configurations.
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (!environment.containsProperty(StatusOrder.PROPERTY)) {
      // Boot keeps this source behind all others, also those that come later.
      DefaultPropertiesPropertySource.addOrMerge(
          Map.of(StatusOrder.PROPERTY, StatusOrder.DEFAULT), environment.getPropertySources());
    }
  }
}
