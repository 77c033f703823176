package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.cache.RedisCacheWriter;

/** {@link OlderSpringDataIT} repeats this test on the other supported versions of Spring Data. */
class CacheWriterMethodTest {
  @Test
  void everyMethodIsClassifiedAndHasTheExpectedParameters() {
    assertThat(RedisCacheWriter.class.getMethods())
        .filteredOn(method -> !Modifier.isStatic(method.getModifiers()))
        .isNotEmpty()
        .allSatisfy(CacheWriterMethodTest::check);
  }

  private static void check(Method method) {
    CacheWriterMethod kind = CacheWriterMethod.of(method);
    Class<?>[] parameters = method.getParameterTypes();
    switch (kind) {
      case PUT, ASYNC_PUT ->
          assertThat(parameters)
              .containsExactly(String.class, byte[].class, byte[].class, Duration.class);
      case EVICTION, CLEAR -> {
        assertThat(parameters).containsExactly(String.class, byte[].class);
        assertThat(method.getReturnType()).isIn(void.class, boolean.class);
      }
      case ASYNC_LOOKUP, BLOCKING_LOOKUP ->
          assertThat(parameters).startsWith(String.class, byte[].class);
      default -> assertThat(kind).isNotEqualTo(CacheWriterMethod.UNKNOWN);
    }
  }
}
