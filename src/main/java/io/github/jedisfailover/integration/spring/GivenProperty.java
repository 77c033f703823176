package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.Setting;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A property or environment variable, spelled as it was given.
 *
 * <p>Boot's check for unbound properties skips environment variables and system properties, because
 * other programs use them too. This class checks those two sources and knows the other users.
 */
@NullMarked
record GivenProperty(String name, EnumerablePropertySource<?> source) {
  /** The interface with {@code getPrefix()} in Boot 4, and in Boot 3. */
  static final List<String> PREFIXED_SOURCES =
      List.of(
          "org.springframework.boot.env.PropertySourceInfo",
          "org.springframework.boot.origin.OriginLookup");

  /** The one of these types that has the prefix in this version of Boot. */
  static final String PREFIXED_SOURCE =
      PREFIXED_SOURCES.get(Reflective.type(PREFIXED_SOURCES.get(0)).isPresent() ? 0 : 1);

  private static final Pattern PREFIX = Pattern.compile("(?i)^jedis[-_]?failover[._]");
  private static final Pattern INDEX = Pattern.compile("[_.\\[](\\d+)[_\\]]?$");

  /** The test kit's image, and names that build scripts and Dockerfiles commonly use. */
  private static final Pattern TOOLS = Pattern.compile("(?i)redis[._]image|version|home|jar|opts");

  /** Kubernetes defines these for a Service whose name starts with {@code jedis-failover}. */
  private static final Pattern SERVICE =
      Pattern.compile("(.+_)?(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_\\d+_(TCP|UDP|SCTP)(_.+)?)");

  /** The command line and the standalone monitor read these; they are valid settings as well. */
  private static final Set<String> SHARED =
      Set.of(
          "JEDIS_FAILOVER_PASSWORD",
          "JEDIS_FAILOVER_SENTINEL_PASSWORD",
          "JEDIS_FAILOVER_TRUST_STORE_PASSWORD",
          "JEDIS_FAILOVER_KEY_STORE_PASSWORD",
          "JEDIS_FAILOVER_WITHOUT");

  /** Returns the names that can only be meant for the auto-configuration. */
  static List<GivenProperty> in(Environment environment) {
    return allIn(environment)
        .filter(given -> given.hasPrefix() && !given.belongsToAnotherProgram())
        .filter(given -> !given.isSystemWide() || !given.isPlaceholderIn(environment))
        .toList();
  }

  /** Returns every name, with or without this library's prefix. */
  static Stream<GivenProperty> allIn(Environment environment) {
    return sources(environment)
        .flatMap(s -> Stream.of(s.getPropertyNames()).map(name -> new GivenProperty(name, s)));
  }

  /**
   * Checks the environment variables and system properties.
   *
   * @throws WrongSettingException if Boot binds one of them to no setting
   */
  static void rejectUnknownIn(Environment environment) {
    String unknown =
        in(environment).stream()
            .filter(GivenProperty::isUnknown)
            .map(GivenProperty::unknownMessage)
            .collect(Collectors.joining("\n"));
    if (!unknown.isEmpty()) {
      throw new WrongSettingException(new IllegalArgumentException(unknown));
    }
  }

  private static Stream<EnumerablePropertySource<?>> sources(Environment environment) {
    return environment instanceof ConfigurableEnvironment known
        ? known.getPropertySources().stream()
            .filter(EnumerablePropertySource.class::isInstance)
            .map(source -> (EnumerablePropertySource<?>) source)
        : Stream.empty();
  }

  boolean hasPrefix() {
    return PREFIX.matcher(name).find();
  }

  /** Returns the name that another property has in this one's source. */
  String spell(String property) {
    return isVariable()
        ? (applicationPrefix() + property).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT)
        : property;
  }

  /** Returns the application's {@code environmentPrefix} with its separator, if it applies. */
  String applicationPrefix() {
    return Reflective.type(PREFIXED_SOURCE)
        .filter(type -> isVariable() && type.isInstance(source))
        .map(type -> SpringMembers.ENVIRONMENT_PREFIX.of(source))
        .map(prefix -> prefix + "_")
        .orElse("");
  }

  private boolean isVariable() {
    return source.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
  }

  private boolean isSystemWide() {
    return isVariable()
        || source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
  }

  private String withoutPrefix() {
    return PREFIX.matcher(name).replaceFirst("");
  }

  private boolean belongsToAnotherProgram() {
    return isSystemWide()
        && (SHARED.contains(name)
            || TOOLS.matcher(withoutPrefix()).matches()
            || SERVICE.matcher(withoutPrefix()).matches()
            || name.endsWith("_PORT") && String.valueOf(source.getProperty(name)).contains("://"));
  }

  /** The application may give its own variables any name, as in {@code ${JEDIS_FAILOVER_HOSTS}}. */
  private boolean isPlaceholderIn(Environment environment) {
    Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(name) + "[:}]");
    return sources(environment)
        .flatMap(s -> Stream.of(s.getPropertyNames()).map(s::getProperty))
        .anyMatch(value -> placeholder.matcher(String.valueOf(value)).find());
  }

  /** Asks Boot, whose rules accept DOWN_AFTER and DOWNAFTER only with the matching prefix. */
  private boolean isUnknown() {
    if (!isSystemWide()) {
      return false;
    }
    Map<String, Object> only = Map.of(name, "");
    ConfigurationPropertySource alone =
        Objects.requireNonNull(
            ConfigurationPropertySource.from(
                isVariable()
                    ? new SystemEnvironmentPropertySource(source.getName(), only)
                    : new MapPropertySource(source.getName(), only)));
    return Stream.concat(
            Stream.of(SpringOnlyProperty.values()).map(own -> PropertyNames.property(own.key())),
            NamedSettings.table().stream().map(this::propertyOf))
        .map(ConfigurationPropertyName::of)
        .allMatch(property -> alone.getConfigurationProperty(property) == null);
  }

  private String propertyOf(Setting setting) {
    Matcher index = INDEX.matcher(name);
    return PropertyNames.property(setting.name())
        + (setting.isList() && index.find() ? "[" + index.group(1) + "]" : "");
  }

  private String unknownMessage() {
    String nearest =
        NamedSettings.nearest(withoutPrefix()).stream()
            .map(PropertyNames::property)
            .map(this::spell)
            .collect(Collectors.joining(" or "));
    return (isVariable() ? "unknown environment variable " : "unknown system property ")
        + name
        + (nearest.isEmpty() ? "" : ", did you mean " + nearest + "?");
  }
}
