package io.github.jedisfailover.released;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.Preset;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/** A preset has the same effect in later versions. Only {@code recommended} may be retuned. */
class ReleasedPresetsTest {
  @Test
  void presetsKeepTheirValues() {
    Facts facts = new Facts();
    for (Preset preset : EnumSet.complementOf(EnumSet.of(Preset.RECOMMENDED))) {
      client(facts, preset, FailoverConfig.builder().preset(preset).nodes("a:1").build());
      monitor(facts, preset, MonitorConfig.builder().preset(preset).voters("a:1").build());
    }
    MonitorConfig standard = MonitorConfig.builder().preset(Preset.STANDARD).build();
    facts.add("STANDARD election=" + standard.election());
    facts.add("STANDARD unreachableAfter=" + standard.unreachableAfter().orElseThrow());
    ReleasedList.of("presets").check(facts);
  }

  private static void client(Facts facts, Preset preset, FailoverConfig config) {
    facts.add(preset + " callTimeout=" + config.callTimeout());
    facts.add(preset + " readFrom=" + config.readFrom());
    facts.add(preset + " retry.initialBackoff=" + config.retry().initialBackoff());
    facts.add(preset + " retry.maxBackoff=" + config.retry().maxBackoff());
    facts.add(
        preset + " connectionTimeout=" + config.clientConfig().getConnectionTimeoutMillis() + "ms");
    facts.add(preset + " socketTimeout=" + config.clientConfig().getSocketTimeoutMillis() + "ms");
    facts.add(preset + " pool.maxTotal=" + config.poolConfig().getMaxTotal());
    facts.add(preset + " pool.maxIdle=" + config.poolConfig().getMaxIdle());
    facts.add(preset + " sharedConnections=" + config.sharedConnections());
    config.sharedWriteLimit().ifPresent(limit -> facts.add(preset + " sharedWriteLimit=" + limit));
  }

  private static void monitor(Facts facts, Preset preset, MonitorConfig config) {
    facts.add(preset + " downAfter=" + config.downAfter());
    facts.add(preset + " failoverTimeout=" + config.failoverTimeout());
    facts.add(preset + " parallelSyncs=" + config.parallelSyncs());
  }
}
