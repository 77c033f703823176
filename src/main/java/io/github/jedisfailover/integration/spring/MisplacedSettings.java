package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.Environment;

/**
 * Warns about this library's settings under a wrong prefix, such as {@code spring.jedis-failover}
 * or {@code jedis.failover}. Boot ignores them, so the application may run without failover.
 */
@NullMarked
final class MisplacedSettings implements BeanFactoryPostProcessor, EarlyPostProcessor {
  private static final Logger log = LoggerFactory.getLogger(MisplacedSettings.class);

  /** An index follows the library's name if the YAML block was written as a list. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?<prefix>(.*[._])?jedis[-_.]?failover|spring[._](data[._])?redis[._]failover)"
              + "(?<index>\\[\\d+])?[._](?<setting>.+)");

  /**
   * The names of loggers, metrics, the health indicator, Actuator's info, packages and feature
   * flags.
   */
  private static final Pattern UNRELATED =
      Pattern.compile(
          "(?i)(info|logging[._](level|group)|management[._](metrics|observations|health))[._\\[].*"
              + "|.*github[._]jedisfailover.*"
              + "|(?!spring[._]).+[._]jedis[-_.]?failover[._]enabled");

  private final Environment environment;
  private final Set<String> possibleClients = ConcurrentHashMap.newKeySet();
  private volatile String found = "";

  MisplacedSettings(Environment environment) {
    this.environment = environment;
  }

  /**
   * Warns before any bean is created, because a missing setting may be why one of them fails. If a
   * bean may be the application's own client, the warning waits until its class is known.
   */
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    guarded(
        () -> {
          found = String.join(", ", find(environment, beans).values());
          if (!found.isEmpty() && !possibleClients.addAll(OwnBeans.possibleClients(beans))) {
            warn(found);
          }
        });
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (possibleClients.contains(name)) {
      guarded(
          () -> {
            if (OwnBeans.isOtherClient(bean)
                && possibleClients.remove(name)
                && possibleClients.isEmpty()) {
              warn(found);
            }
          });
    }
    return bean;
  }

  private static void warn(String found) {
    log.warn(
        "Jedis Failover ignores these properties because their prefix is wrong: {}. In YAML,"
            + " jedis-failover must be a top-level key with the settings indented below it",
        found);
  }

  /** Neither a property source nor an unsupported version may make this check stop the start. */
  private static void guarded(Runnable check) {
    try {
      check.run();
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
                    .filter(right -> !isCopy(given, right))
                    .map(right -> given.name() + " (use " + given.spell(right) + ")")
                    .ifPresent(
                        text -> found.putIfAbsent(PropertyNames.letters(given.name()), text)));
    if (found.isEmpty()
        || ConditionEvaluationReport.get(beans)
            .getExclusions()
            .contains(JedisFailoverAutoConfiguration.class.getName())) {
      return Map.of();
    }
    ApplicationProperties own = ApplicationProperties.of(environment, beans);
    found.keySet().removeIf(own::includes);
    return found;
  }

  /** A YAML anchor keeps its properties under its own key too. */
  private static boolean isCopy(GivenProperty given, String right) {
    String name = PropertyNames.letters(right);
    return given.source() instanceof OriginTrackedMapPropertySource file
        && Stream.of(file.getPropertyNames())
            .filter(other -> other.startsWith(JedisFailoverProperties.PREFIX + "."))
            .filter(
                other -> PropertyNames.letters(other).equals(name) && !other.equals(given.name()))
            .anyMatch(other -> Objects.equals(file.getOrigin(other), file.getOrigin(given.name())));
  }

  /** Returns the right name of a misplaced property. */
  private static Optional<String> meantBy(GivenProperty given) {
    Matcher name = NAME.matcher(given.name());
    if (name.matches()) {
      boolean isRight =
          name.group("index") == null
              && name.group("prefix")
                  .matches(
                      "(?i)" + Pattern.quote(given.applicationPrefix()) + "jedis[-_]?failover");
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
