package io.github.jedisfailover.released;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Maps, properties and URIs that were valid stay valid. The defaults are listed with the Spring
 * properties, which other tests compare with the code.
 */
class ReleasedSettingsTest {
  /** Value formats that cannot be derived from an error message. */
  private static final List<String> FORMS =
      List.of(
          "nodes=a:1,b:2",
          "callTimeout=500ms",
          "callTimeout=2s",
          "callTimeout=5m",
          "callTimeout=1h",
          "callTimeout=PT2S",
          "readFrom=replicaPreferred",
          "readFrom=replica-preferred",
          "readFrom=replicaPreferred;within=500ms",
          "readFrom=replicaPreferred;withinBytes=1000",
          "readFrom=replicaPreferred;subnet=10.0.0.0/16",
          "retry.repeats=read,last-write-wins",
          "addressMap=a:1=b:1,a:2=b:2",
          "zones=a:1=x,b:1=y",
          "listener.users=a on >b +@all;c on >d +@all");

  private static final List<String> URIS =
      List.of(
          "redis+failover://a",
          "redis+failover://a:1,b:2/3",
          "redis+failover://user:p%40ss@a:1/0?masterName=orders&monitors=m:1,n:1",
          "redis+failover://:secret@a:1",
          "redis+failover:///0?sentinels=s:1",
          "rediss+failover://a:1",
          "redis://secret@a/1",
          "rediss://user:secret@a",
          "redis-sentinel://:secret@s,t:1/2#orders",
          "rediss-sentinel://s");

  @Test
  void releasedNamesAndValuesAreAccepted() {
    ReleasedList list = ReleasedList.of("settings");
    Facts facts = new Facts();
    for (String name : NamedSettings.names()) {
      facts.add(name);
      SettingFacts.values(name).forEach(facts::add);
    }
    FORMS.stream().filter(SettingFacts::isTaken).forEach(facts::add);
    list.lines().stream().filter(SettingFacts::isTaken).forEach(facts::imply);
    list.check(facts);
  }

  @Test
  void urisKeepTheirMeaning() {
    Facts facts = new Facts();
    URIS.forEach(uri -> facts.add(uri + " is " + meaning(uri)));
    ReleasedList.of("uris").check(facts);
  }

  private static String meaning(String uri) {
    try {
      return new TreeMap<>(SettingUri.parse(uri)).toString();
    } catch (IllegalArgumentException e) {
      return "refused";
    }
  }
}
