package io.github.jedisfailover.integration.spring;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;

/**
 * Boot's connection details for Redis, which come from properties, a URL or a container. They are
 * read by reflection, because the bean's type has different names in Boot 3 and Boot 4.
 *
 * @param address {@code null} if the details name no single server
 * @param database {@code null} if it is unknown
 * @param tls {@code null} if there is no SSL bundle
 * @param bundles the registry that reports updates of the bundle, if there is one
 */
@NullMarked
record SpringDataDetails(
    Source source,
    @Nullable HostAndPort address,
    @Nullable String username,
    @Nullable String password,
    @Nullable Integer database,
    @Nullable SslBundle tls,
    @Nullable SslBundles bundles) {
  static final String BOOT_4 =
      "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails";
  static final String BOOT_3 =
      "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails";

  /** Where the details come from. */
  enum Source {
    PROPERTIES,
    SERVICE_CONNECTION,
    APPLICATION;

    String description() {
      return switch (this) {
        case PROPERTIES -> "the spring.data.redis properties";
        case SERVICE_CONNECTION -> "the service connection";
        case APPLICATION -> "the application's connection details bean";
      };
    }
  }

  static SpringDataDetails in(ListableBeanFactory beans) {
    Class<?> type = type().orElse(null);
    Object details = type == null ? null : beans.getBeanProvider(type).getIfAvailable();
    SslBundles bundles = beans.getBeanProvider(SslBundles.class).getIfUnique();
    if (type == null || details == null) {
      return new SpringDataDetails(Source.PROPERTIES, null, null, null, null, null, bundles);
    }
    Object server = serverOf(details);
    return new SpringDataDetails(
        sourceOf(details, beans),
        addressOf(server),
        (String) SpringMembers.USERNAME.of(details),
        (String) SpringMembers.PASSWORD.of(details),
        (Integer) SpringMembers.DATABASE.of(server),
        (SslBundle)
            SpringMembers.SSL_BUNDLE.of(SpringMembers.hasBundleInDetails() ? details : server),
        bundles);
  }

  /** The answer is meaningful only before Boot defines the details for its properties. */
  static boolean areDefinedByApplication(ListableBeanFactory beans) {
    return names(beans).anyMatch(name -> !isServiceConnection(name, beans));
  }

  /** Boot's error for an invalid URL quotes it with the password, so it is not kept as a cause. */
  private static @Nullable Object serverOf(Object details) {
    try {
      return SpringMembers.STANDALONE.of(details);
    } catch (RuntimeException e) {
      if (e.getClass().getSimpleName().endsWith("RedisUrlSyntaxException")) {
        throw new IllegalArgumentException(
            "spring.data.redis.url must have the form redis://user:password@host:port/database (rediss for TLS), with the user and the password percent-encoded. Its value is not shown, because it may contain a password");
      }
      throw e;
    }
  }

  /** Returns whether a container supplies Boot's connection details or this library's. */
  static boolean hasServiceConnection(ListableBeanFactory beans) {
    String[] ours = beans.getBeanNamesForType(JedisFailoverConnectionDetails.class, true, false);
    return Stream.concat(names(beans), Stream.of(ours))
        .anyMatch(name -> isServiceConnection(name, beans));
  }

  private static Optional<Class<?>> type() {
    return Reflective.type(BOOT_4).or(() -> Reflective.type(BOOT_3));
  }

  private static Stream<String> names(ListableBeanFactory beans) {
    return type().stream()
        .map(type -> BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false))
        .flatMap(Stream::of);
  }

  private static @Nullable HostAndPort addressOf(@Nullable Object server) {
    return SpringMembers.HOST.of(server) instanceof String host
            && SpringMembers.PORT.of(server) instanceof Integer port
        ? new HostAndPort(host, port < 0 ? Protocol.DEFAULT_PORT : port) // A URL may have no port.
        : null;
  }

  private static Source sourceOf(Object details, ListableBeanFactory beans) {
    if (names(beans)
        .anyMatch(name -> isServiceConnection(name, beans) && beans.getBean(name) == details)) {
      return Source.SERVICE_CONNECTION;
    }
    return details.getClass().getName().startsWith("org.springframework.boot.")
        ? Source.PROPERTIES
        : Source.APPLICATION;
  }

  /** Boot marks the beans of Testcontainers and Docker Compose with the container's image. */
  private static boolean isServiceConnection(String name, @Nullable BeanFactory beans) {
    return beans instanceof ConfigurableListableBeanFactory factory
        && (factory.containsBeanDefinition(name)
            ? ContainerImageMetadata.isPresent(factory.getBeanDefinition(name))
            : isServiceConnection(name, factory.getParentBeanFactory()));
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return source.description();
  }
}
