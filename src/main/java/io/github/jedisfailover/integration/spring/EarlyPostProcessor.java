package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * A post-processor that also sees the beans on which an application's own post-processors depend.
 * Spring registers it before it creates those, if its {@code @Bean} method declares this type or a
 * subtype. It must not create other beans while it is constructed.
 */
@NullMarked
interface EarlyPostProcessor extends BeanPostProcessor, PriorityOrdered {
  /** Properties are bound before it runs. */
  @Override
  default int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
