package io.github.jedisfailover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.integration.spring.JedisFailoverHealthIndicator;
import io.github.jedisfailover.integration.spring.internal.ReactiveConnectionFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Containers proxy a bean with a subclass, and compilers infer the supertypes of a client. */
class ProxyableTypesTest {
  private static final String LIBRARY = "io.github.jedisfailover";

  static Stream<Class<?>> clients() {
    return Stream.of(
        RedisFailoverClient.class,
        FailoverView.class,
        FailoverSession.class,
        RoutedJedis.class,
        CommonJedis.class,
        RedisFailover.class,
        JedisFailoverPool.class,
        EmbeddedMonitor.class);
  }

  static Stream<Class<?>> beans() {
    return Stream.concat(
        clients(),
        Stream.of(
            FailoverConnectionFactory.class,
            ReactiveConnectionFactory.class,
            JedisFailoverHealthIndicator.class,
            MicrometerFailoverMetrics.class));
  }

  @ParameterizedTest
  @MethodSource("beans")
  void aSubclassCanOverrideEveryMethodOfTheLibrary(Class<?> type) {
    assertThat(type).isNotFinal().isNotSealed();
    assertThat(ownTypes(type).flatMap(own -> Stream.of(own.getDeclaredMethods())))
        .filteredOn(method -> (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
        .noneMatch(method -> Modifier.isFinal(method.getModifiers()));
  }

  @ParameterizedTest
  @MethodSource("clients")
  void aCdiProxyHasAConstructorWithoutParameters(Class<?> type) throws Exception {
    Constructor<?> constructor = type.getDeclaredConstructor();
    assertThat(constructor.getModifiers()).isEqualTo(Modifier.PROTECTED);
    if (!Modifier.isAbstract(type.getModifiers())) {
      assertThat(constructor.newInstance()).isInstanceOf(type);
    }
  }

  @ParameterizedTest
  @MethodSource("clients")
  void theSupertypesArePublicAndExposeNoInternalType(Class<?> type) {
    for (Class<?> own : ownTypes(type).toList()) {
      assertThat(own).isPublic();
      List<String> signatures =
          Stream.concat(
                  Stream.<Method>of(own.getDeclaredMethods()),
                  Stream.of(own.getDeclaredConstructors()))
              .filter(member -> isVisible(member.getModifiers()))
              .map(Executable::toGenericString)
              .toList();
      assertThat(signatures).isNotEmpty().noneMatch(text -> text.contains(".internal."));
      assertThat(own.getDeclaredFields()).noneMatch(field -> isVisible(field.getModifiers()));
    }
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static Stream<Class<?>> ownTypes(Class<?> type) {
    return Stream.<Class<?>>iterate(
        type, own -> own.getName().startsWith(LIBRARY), Class::getSuperclass);
  }
}
