package io.github.jedisfailover.integration.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The properties that the application reads through a placeholder, {@code @Value} or
 * {@code @ConfigurationProperties}. Finding them creates no bean. All names are in the form of
 * {@link PropertyNames#letters}.
 */
@NullMarked
final class ApplicationProperties {
  private static final Logger log = LoggerFactory.getLogger(ApplicationProperties.class);
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^$:}]+)");
  private static final Pattern FRAMEWORK =
      Pattern.compile("org\\.springframework\\..*|.*\\.JedisFailoverProperties");

  private final Set<String> names = new HashSet<>();
  private final Set<String> prefixes = new HashSet<>();

  private ApplicationProperties() {}

  static ApplicationProperties of(Environment environment, ListableBeanFactory beans) {
    ApplicationProperties own = new ApplicationProperties();
    GivenProperty.allIn(environment).forEach(own::addProperty);
    for (String bean : beans.getBeanDefinitionNames()) {
      try {
        own.addBean(bean, beans);
      } catch (RuntimeException | LinkageError e) {
        log.debug("Cannot find the properties that the bean '{}' reads", bean, e);
      }
    }
    return own;
  }

  boolean includes(String letters) {
    return names.contains(letters) || prefixes.stream().anyMatch(letters::startsWith);
  }

  /** In {@code jedis.failover.uri=${JEDIS_FAILOVER_URI}}, the property does not read itself. */
  private void addProperty(GivenProperty given) {
    placeholders(String.valueOf(given.source().getProperty(given.name())))
        .filter(name -> !name.equals(PropertyNames.letters(given.name())))
        .forEach(names::add);
  }

  private void addBean(String bean, ListableBeanFactory beans) {
    Class<?> type = beans.getType(bean, false);
    if (type == null || FRAMEWORK.matcher(type.getName()).matches()) {
      return;
    }
    membersOf(type).stream()
        .flatMap(member -> Stream.ofNullable(member.getAnnotation(Value.class)))
        .flatMap(value -> placeholders(value.value()))
        .forEach(names::add);
    ConfigurationProperties bound =
        beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
    if (bound != null) {
      String prefix = PropertyNames.letters(bound.prefix());
      if (prefix.contains("failover")) {
        prefixes.add(prefix);
      } else {
        // A block may be under the application's own key by mistake, and then no field binds it.
        ReflectionUtils.doWithFields(
            type, field -> prefixes.add(prefix + PropertyNames.letters(field.getName())));
      }
    }
  }

  private static List<AnnotatedElement> membersOf(Class<?> type) {
    List<Executable> executables = new ArrayList<>();
    ReflectionUtils.doWithMethods(type, executables::add);
    executables.addAll(List.of(ClassUtils.getUserClass(type).getDeclaredConstructors()));
    List<AnnotatedElement> members = new ArrayList<>(executables);
    executables.forEach(executable -> members.addAll(List.of(executable.getParameters())));
    ReflectionUtils.doWithFields(type, members::add);
    return members;
  }

  private static Stream<String> placeholders(String text) {
    return PLACEHOLDER.matcher(text).results().map(found -> PropertyNames.letters(found.group(1)));
  }
}
