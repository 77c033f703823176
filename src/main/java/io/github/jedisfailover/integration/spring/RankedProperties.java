package io.github.jedisfailover.integration.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.PropertyPlaceholderHelper;
import org.springframework.util.StringUtils;

/** Finds the highest property source that supplies a property or one of its placeholders. */
@NullMarked
final class RankedProperties {
  private static final PropertyPlaceholderHelper PLACEHOLDERS =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

  private final List<ConfigurationPropertySource> sources = new ArrayList<>();
  private final List<String> profiles;

  /**
   * A value and its source.
   *
   * @param origin names the property and the source
   * @param rank the position of the source, where 0 has the highest precedence
   */
  record Ranked(String value, String origin, int rank) {
    boolean overrides(Ranked other) {
      return rank < other.rank;
    }

    /** Omits the value, which may contain a password. */
    @Override
    public String toString() {
      return origin;
    }
  }

  RankedProperties(Environment environment) {
    ConfigurationPropertySources.get(environment).forEach(sources::add);
    profiles = List.of(environment.getActiveProfiles());
  }

  /** Returns an empty value if the property is missing or blank. */
  Optional<Ranked> text(String property) {
    return find(property, Bindable.of(String.class));
  }

  /** Returns an empty value if the list is missing or empty. */
  Optional<Ranked> list(String property) {
    return find(property, Bindable.listOf(String.class));
  }

  /**
   * Ranks a value that the application's code supplies. Like {@code application.yml}, it is below
   * the environment variables and the files of profiles.
   */
  Ranked code() {
    int lowestAbove =
        IntStream.range(0, sources.size()).filter(this::overridesCode).max().orElse(-1);
    return new Ranked("", "the addresses in the application's code", lowestAbove + 1);
  }

  private boolean overridesCode(int rank) {
    String name = name(rank);
    return name.equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)
        || profiles.stream().anyMatch(profile -> name.contains("-" + profile + "."))
        || raw("spring.config.activate.on-profile", rank) != null;
  }

  private Optional<Ranked> find(String property, Bindable<?> type) {
    for (int rank = 0; rank < sources.size(); rank++) {
      List<Integer> suppliers = new ArrayList<>(List.of(rank));
      Binder binder = new Binder(List.of(sources.get(rank)), resolver(suppliers::add));
      Object bound = binder.bind(property, type).orElse(null);
      if (bound != null) {
        int highest = Collections.min(suppliers);
        String value = bound.equals(List.of()) ? "" : bound.toString().strip();
        String origin =
            "%s from '%s'%s"
                .formatted(
                    property, name(highest), highest == rank ? "" : " (through a placeholder)");
        return Optional.of(new Ranked(value, origin, highest))
            .filter(found -> StringUtils.hasText(found.value()));
      }
    }
    return Optional.empty();
  }

  private PlaceholdersResolver resolver(IntConsumer suppliers) {
    return value ->
        value instanceof String text
            ? PLACEHOLDERS.replacePlaceholders(text, name -> placeholder(name, suppliers))
            : value;
  }

  private @Nullable String placeholder(String name, IntConsumer suppliers) {
    for (int rank = 0; rank < sources.size(); rank++) {
      Object value = raw(name, rank);
      if (value != null) {
        suppliers.accept(rank);
        return value.toString();
      }
    }
    return null;
  }

  /** Only a name in Boot's canonical form has relaxed spellings. */
  private @Nullable Object raw(String name, int rank) {
    ConfigurationPropertySource source = sources.get(rank);
    ConfigurationProperty relaxed =
        ConfigurationPropertyName.isValid(name)
            ? source.getConfigurationProperty(ConfigurationPropertyName.of(name))
            : null;
    if (relaxed != null) {
      return relaxed.getValue();
    }
    return source.getUnderlyingSource() instanceof PropertySource<?> plain
        ? plain.getProperty(name)
        : null;
  }

  /** The name of a remote source may contain a URL with credentials. */
  private String name(int rank) {
    return sources.get(rank).getUnderlyingSource() instanceof PropertySource<?> source
        ? source.getName().replaceAll("://.*@", "://")
        : "unnamed";
  }
}
