package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Names the nearest setting that exists, which Boot's own analyzer cannot. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class UnknownSettingFailureAnalyzer
    extends AbstractFailureAnalyzer<UnboundConfigurationPropertiesException> {
  private static final ConfigurationPropertyName OURS =
      ConfigurationPropertyName.of(JedisFailoverProperties.PREFIX);

  @Override
  protected FailureAnalysis analyze(
      Throwable root, UnboundConfigurationPropertiesException unbound) {
    boolean ours =
        unbound.getUnboundProperties().stream().allMatch(p -> OURS.isAncestorOf(p.getName()));
    if (!ours) {
      return null; // another analyzer's
    }
    String described =
        unbound.getUnboundProperties().stream()
            .map(UnknownSettingFailureAnalyzer::described)
            .collect(Collectors.joining());
    return new FailureAnalysis(
        "These Jedis Failover properties are unknown:\n" + described,
        "Correct the name or remove the property.",
        unbound);
  }

  private static String described(ConfigurationProperty property) {
    ConfigurationPropertyName name = property.getName();
    List<String> similar =
        NamedSettings.nearest(name.subName(OURS.getNumberOfElements()).toString()).stream()
            .map(PropertyNames::property)
            .toList();
    String nearest =
        similar.isEmpty() ? "" : ", did you mean " + String.join(" or ", similar) + "?";
    String origin = property.getOrigin() == null ? "" : "\n    Origin: " + property.getOrigin();
    return "\n    Property: " + name + nearest + origin;
  }
}
