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
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      String value = context.getEnvironment().getProperty("jedis-failover.enabled", "");
      return new ConditionOutcome(
          value.isEmpty() || Boolean.parseBoolean(value),
          "jedis-failover.enabled is " + (value.isEmpty() ? "not set" : value));
    }
  }
}
