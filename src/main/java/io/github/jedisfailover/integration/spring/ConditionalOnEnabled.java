package io.github.jedisfailover.integration.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code jedis-failover.enabled} is true, missing or empty. Boot's own condition treats
 * an empty value as false.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnEnabled.Check.class)
@NullMarked
@interface ConditionalOnEnabled {
  /** Reads the property. */
  final class Check extends SpringBootCondition {
    static boolean isEnabled(Environment environment) {
      String value = environment.getProperty("jedis-failover.enabled", "");
      return value.isEmpty() || Boolean.parseBoolean(value);
    }

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      String value = context.getEnvironment().getProperty("jedis-failover.enabled", "");
      return new ConditionOutcome(
          isEnabled(context.getEnvironment()),
          "jedis-failover.enabled is " + (value.isEmpty() ? "not set" : value));
    }
  }
}
