package io.github.jedisfailover.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Skips a test if the default server is Redis 6.2, as on a machine without redis-server. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsRedis7.Condition.class)
public @interface NeedsRedis7 {
  /** The feature that Redis 6.2 lacks. */
  String value();

  /** Evaluates the annotation. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return AnnotationSupport.findAnnotation(context.getElement(), NeedsRedis7.class)
          .filter(any -> DefaultServer.isRedis6())
          .map(needs -> ConditionEvaluationResult.disabled("Redis 6.2 has no " + needs.value()))
          .orElse(ConditionEvaluationResult.enabled("The server has what the test needs"));
    }
  }
}
