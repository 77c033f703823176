package io.github.jedisfailover.integration.spring;

import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** It is known where the group is: by property, or by a bean. */
final class OnFailoverSettings extends AnyNestedCondition {
  OnFailoverSettings() {
    super(ConfigurationPhase.REGISTER_BEAN);
  }

  @Conditional(OnAddresses.class)
  static final class ByProperty {}

  /** The application's own client or connection details may lead to other servers. */
  @Conditional(OnBootSentinels.class)
  @ConditionalOnMissingBean(
      type = {
        "io.github.jedisfailover.RedisFailover",
        "io.github.jedisfailover.RedisFailoverClient"
      })
  static final class ByAdoption {}

  static final class OnBootSentinels extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      return new ConditionOutcome(
          new BootSentinels(context.getEnvironment()).areRequested()
              && !SpringDataDetails.areDefinedByApplication(context.getBeanFactory()),
          "jedis-failover.enabled=true with spring.data.redis.sentinel.nodes and no own connection details");
    }
  }

  @ConditionalOnBean(JedisFailoverConnectionDetails.class)
  static final class ByBean {}

  /** Lists may be written in several ways; only the binder knows all of them. */
  static final class OnAddresses extends SpringBootCondition {
    private static final List<String> NAMES = List.of("nodes", "sentinels", "uri");

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      MarkedProperties.refuseIn(context.getEnvironment());
      ConditionMessage.Builder message = ConditionMessage.forCondition("Jedis Failover");
      return property(context.getEnvironment(), context.getBeanFactory())
          .map(name -> ConditionOutcome.match(message.foundExactly(name)))
          .orElseGet(
              () ->
                  ConditionOutcome.noMatch(
                      message
                          .didNotFind("property", "properties")
                          .items(NAMES.stream().map(PropertyNames::property).toList())));
    }

    /** Returns the first property that gives the auto-configuration an address. */
    static Optional<String> property(Environment environment, ListableBeanFactory beans) {
      return NAMES.stream()
          .filter(name -> !"uri".equals(name) || !isUriForOwnClient(environment, beans))
          .map(PropertyNames::property)
          .filter(name -> isSet(environment, name))
          .findFirst();
    }

    private static boolean isUriForOwnClient(Environment environment, ListableBeanFactory beans) {
      return JedisFailoverProperties.isUriFromVariable(environment) && OwnBeans.hasClient(beans);
    }

    private static boolean isSet(Environment environment, String name) {
      return Binder.get(environment)
          .bind(name, Bindable.listOf(String.class))
          .map(addresses -> !addresses.isEmpty())
          .orElse(false);
    }
  }
}
