package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.Environment;

/**
 * Warns about this library's settings under a wrong prefix, such as {@code spring.jedis-failover}
 * or {@code jedis.failover}. Boot ignores them, so the application may run without failover.
 */
@NullMarked
final class MisplacedSettings {
  private static final Logger log = LoggerFactory.getLogger(MisplacedSettings.class);

  /** An index follows the library's name if the YAML block was written as a list. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?<prefix>(.*[._])?jedis[-_.]?failover|spring[._](data[._])?redis[._]failover)"
              + "(\\[\\d+])?[._](?<setting>.+)");

  /** The names of loggers, metrics, the health indicator, packages and feature flags. */
  private static final Pattern UNRELATED =
      Pattern.compile(
          "(?i)(logging[._](level|group)|management[._](metrics|observations|health))[._\\[].*"
              + "|.*github[._]jedisfailover.*"
              + "|(?!spring[._]).+[._]jedis[-_.]?failover[._]enabled");

  private MisplacedSettings() {}

  /** Neither a property source nor an unsupported version may make this check stop the start. */
  static void warnOfThoseIn(Environment environment, ConfigurableListableBeanFactory beans) {
    try {
      String found = String.join(", ", find(environment, beans).values());
      if (!found.isEmpty()) {
        log.warn(
            "Jedis Failover ignores these properties because their prefix is wrong: {}. In YAML,"
                + " jedis-failover must be a top-level key with the settings indented below it",
            found);
      }
    } catch (RuntimeException | LinkageError e) {
      log.debug("Cannot check for misplaced properties", e);
    }
  }

  /** Returns one description for each setting, even if it is a list or several sources have it. */
  private static Map<String, String> find(
      Environment environment, ConfigurableListableBeanFactory beans) {
    Map<String, String> found = new LinkedHashMap<>();
    GivenProperty.allIn(environment)
        .forEach(
            given ->
                meantBy(given)
                    .map(right -> given.name() + " (use " + given.spell(right) + ")")
                    .ifPresent(
                        text -> found.putIfAbsent(PropertyNames.letters(given.name()), text)));
    if (found.isEmpty()
        || OwnBeans.configureConnection(beans)
        || ConditionEvaluationReport.get(beans)
            .getExclusions()
            .contains(JedisFailoverAutoConfiguration.class.getName())) {
      return Map.of();
    }
    ApplicationProperties own = ApplicationProperties.of(environment, beans);
    found.keySet().removeIf(own::includes);
    return found;
  }

  /** Returns the right name of a misplaced property. */
  private static Optional<String> meantBy(GivenProperty given) {
    Matcher name = NAME.matcher(given.name());
    if (name.matches()) {
      boolean isRight = given.hasPrefix() && name.group("prefix").matches("(?i)jedis.?failover");
      return isRight || UNRELATED.matcher(given.name()).matches()
          ? Optional.empty()
          : property(name.group("setting"));
    }
    // A YAML block without indentation leaves its key empty and its settings at the top level.
    return given.source() instanceof OriginTrackedMapPropertySource file
            && file.containsProperty(JedisFailoverProperties.PREFIX)
        ? property(given.name())
        : Optional.empty();
  }

  private static Optional<String> property(String written) {
    String letters = PropertyNames.letters(written);
    return Stream.concat(
            NamedSettings.names().stream(),
            Stream.of(SpringOnlyProperty.values()).map(SpringOnlyProperty::key))
        .filter(setting -> PropertyNames.letters(setting).equals(letters))
        .map(PropertyNames::property)
        .findFirst();
  }
}
