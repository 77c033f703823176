package io.github.jedisfailover.integration.spring;

import java.util.List;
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
        "io.github.jedisfailover.RedisFailoverClient",
        SpringDataDetails.BOOT_4,
        SpringDataDetails.BOOT_3
      })
  static final class ByAdoption {}

  static final class OnBootSentinels extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      return new ConditionOutcome(
          new BootSentinels(context.getEnvironment()).areRequested(),
          "jedis-failover.enabled=true with spring.data.redis.sentinel.nodes");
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
      return NAMES.stream()
          .filter(name -> !"uri".equals(name) || !isUriForOwnClient(context))
          .map(PropertyNames::property)
          .filter(name -> isSet(context.getEnvironment(), name))
          .findFirst()
          .map(name -> ConditionOutcome.match(message.foundExactly(name)))
          .orElseGet(
              () ->
                  ConditionOutcome.noMatch(
                      message
                          .didNotFind("property", "properties")
                          .items(NAMES.stream().map(PropertyNames::property).toList())));
    }

    private static boolean isUriForOwnClient(ConditionContext context) {
      return JedisFailoverProperties.isUriFromVariable(context.getEnvironment())
          && OwnBeans.hasClient(context.getBeanFactory());
    }

    private static boolean isSet(Environment environment, String name) {
      return Binder.get(environment)
          .bind(name, Bindable.listOf(String.class))
          .map(addresses -> !addresses.isEmpty())
          .orElse(false);
    }
  }
}
