package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.Setting;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/**
 * The settings of the library under their own names; what is not set has the default of the
 * library. A name that does not exist is refused.
 *
 * <p>The annotation binds nothing here: it has Actuator show the settings, with their values
 * masked.
 */
@ConfigurationProperties(JedisFailoverProperties.PREFIX)
final class JedisFailoverProperties {
  static final String PREFIX = "jedis-failover";

  private static final String COMMAND_LINE_URI = "JEDIS_FAILOVER_URI";
  private static final Logger log = LoggerFactory.getLogger(JedisFailoverProperties.class);

  private final SettingValues values = new SettingValues();
  private boolean adopted;
  private String ignored = "";

  /**
   * @throws org.springframework.boot.context.properties.bind.BindException naming the property that
   *     is wrong or unknown
   */
  JedisFailoverProperties(Binder binder) {
    BindHandler known =
        new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
    for (Setting setting : NamedSettings.table()) {
      bind(binder, setting, known).ifBound(value -> values.put(setting.name(), value));
    }
    Bindable<String> text = Bindable.of(String.class);
    for (SpringOnlyProperty own : SpringOnlyProperty.values()) {
      binder.bind(PropertyNames.property(own.key()), text, known);
    }
    // In YAML, a section without entries, such as "pool:", is an empty property.
    NamedSettings.names().stream()
        .filter(name -> name.contains("."))
        .map(name -> PropertyNames.property(name.substring(0, name.lastIndexOf('.'))))
        .distinct()
        .filter(section -> "".equals(binder.bind(section, text).orElse(null)))
        .forEach(section -> binder.bind(section, text, known));
    binder.bind(PREFIX, text, known); // last: refuses what nobody asked for
  }

  /**
   * Binds the properties, checks the environment variables, and replaces the URI by its parts.
   *
   * @throws WrongSettingException if a variable is unknown or the URI is invalid
   */
  static JedisFailoverProperties of(Environment environment) {
    return of(environment, false);
  }

  /**
   * @param hasDetails whether a bean supplies the addresses
   */
  static JedisFailoverProperties of(Environment environment, boolean hasDetails) {
    GivenProperty.rejectUnknownIn(environment);
    JedisFailoverProperties properties = new JedisFailoverProperties(Binder.get(environment));
    properties.expandUri(environment, hasDetails);
    return properties;
  }

  /**
   * Boot converts the forms that only it has, such as a number of milliseconds without a unit.
   * Every other text goes to the library's parser, which accepts it or explains the rule.
   */
  private static BindResult<?> bind(Binder binder, Setting setting, BindHandler handler) {
    String property = PropertyNames.property(setting.name());
    try {
      BindResult<?> converted = binder.bind(property, type(setting, setting.type()), handler);
      // Boot converts an empty text to null, and would then report the property as unknown.
      return converted.isBound()
          ? converted
          : binder.bind(property, type(setting, String.class), handler);
    } catch (BindException e) {
      return binder.bind(property, type(setting, String.class), handler);
    }
  }

  private static Bindable<?> type(Setting setting, Class<?> type) {
    return setting.isList() ? Bindable.listOf(type) : Bindable.of(type);
  }

  private void expandUri(Environment environment, boolean hasDetails) {
    if (!(values.all().get(SettingUri.NAME) instanceof String uri)) {
      return;
    }
    values.remove(SettingUri.NAME);
    // The command line's URI may be in the same environment, with an operator's credentials.
    if ((hasDetails || hasAddresses()) && isUriFromVariable(environment)) {
      log.warn(
          "The environment variable JEDIS_FAILOVER_URI is ignored because the Redis addresses are configured elsewhere. Remove them to use the URI.");
      return;
    }
    try {
      SettingUri.parse(uri).forEach(values::putIfAbsent);
    } catch (IllegalArgumentException e) {
      throw new WrongSettingException(e);
    }
  }

  /**
   * Whether the URI comes from the variable that the command line and the application may read too.
   */
  static boolean isUriFromVariable(Environment environment) {
    String uri =
        Binder.get(environment)
            .bind(PropertyNames.property(SettingUri.NAME), String.class)
            .orElse("");
    return GivenProperty.in(environment).stream()
        .filter(given -> given.name().equals(COMMAND_LINE_URI))
        .anyMatch(given -> uri.equals(given.source().getProperty(COMMAND_LINE_URI)));
  }

  /** Adopts Boot's Sentinels if the application asks for that, or else notes what is ignored. */
  void consider(BootSentinels boot) {
    adopted = boot.areRequested() && !hasAddresses();
    if (adopted) {
      boot.adoptInto(values);
    } else {
      ignored = boot.ignoredBeside(values);
    }
    if (!ignored.isEmpty()) {
      log.warn("{}", ignored.strip().replace('\n', ' '));
    }
  }

  boolean hasAdoptedSentinels() {
    return adopted;
  }

  /** Returns the lines about Boot's ignored properties that a startup error ends with. */
  String ignored() {
    return ignored;
  }

  boolean hasAddresses() {
    return values.all().containsKey("nodes") || values.all().containsKey("sentinels");
  }

  /** All that are set, by name. */
  SettingValues values() {
    return values;
  }

  /** For Actuator. */
  public Map<String, Object> getSettings() {
    return values.all();
  }

  /** Names alone: some values are secret. */
  @Override
  public String toString() {
    return PREFIX + values.all().keySet();
  }
}
