package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.settings.SettingMap;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;

/** Resolves configurations for the tests of single parts of the client. */
public final class Configs {
  private Configs() {}

  public static ResolvedConfig of(NodeAddress... nodes) {
    return of(Map.of(), nodes);
  }

  public static ResolvedConfig of(Map<String, ?> settings, NodeAddress... nodes) {
    ClientDraft draft = new ClientDraft();
    draft.group().nodes(nodes);
    NamedSettings named = new NamedSettings(draft);
    named.add(SettingMap.flat(settings));
    return named.build();
  }
}
