package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.base.text.Spelling;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code FailoverConfig} has, and where the master is learnt from. */
final class ClientSettings {
  private static final Duration MIN_BACKOFF = Duration.ofMillis(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

  private ClientSettings() {}

  static List<Setting> all() {
    return List.of(
        Setting.of(SettingUri.NAME, String.class, (d, t) -> {}) // SettingUri.expand applies it
            .secret()
            .about(
                "Several settings as one URI. A setting that is also given by name overrides the"
                    + " URI."),
        Setting.of(
                "preset",
                Preset.class,
                (d, t) -> d.preset(t.oneOf(List.of(Preset.values()), Enum::name)))
            .about(
                "Predefined group of settings, usually recommended. Any other setting overrides it."),
        Setting.ofList(
                "nodes", String.class, (d, t) -> d.client.nodes(t.addresses(100, Addresses::node)))
            .about(
                "Redis servers as host[:port]; any of them may be the master. The default port is"
                    + " 6379.")
            .shown(FailoverConfig::nodes)
            .live(),
        Setting.of("masterName", String.class, (d, t) -> d.client.masterName(t.value()))
            .about(
                "Name of the master and its replicas. It must be the same in all clients and"
                    + " monitors.",
                "mymaster")
            .shown(FailoverConfig::masterName),
        Setting.of("clientName", String.class, (d, t) -> d.client.clientName(t.value()))
            .about("Name in thread names, logs and events. The default is the master name."),
        Setting.of("readFrom", String.class, (d, t) -> d.client.readFrom(readFrom(t)))
            .about(
                "Which nodes serve reads, optionally followed by ;within=, ;withinBytes= or"
                    + " ;subnet=.",
                "replica-preferred")
            .choices(policies())
            .shown(FailoverConfig::readFrom)
            .live(),
        Setting.of(
                "consistency",
                Consistency.class,
                (d, t) -> d.client.consistency(t.oneOf(List.of(Consistency.values()), Enum::name)))
            .about(
                "Consistency of reads from replicas; following is read-your-writes.", "following")
            .shown(FailoverConfig::consistency)
            .live(),
        Setting.of(
                "durability",
                Durability.class,
                (d, t) -> d.client.durability(t.oneOf(List.of(Durability.values()), Enum::name)))
            .about("Which failures an acknowledged write survives.", "async")
            .shown(FailoverConfig::durability)
            .live(),
        Setting.of("copyTimeout", Duration.class, (d, t) -> d.client.copyTimeout(t.duration()))
            .about("How long a replicated write waits for replica acknowledgements.", "1s")
            .shown(FailoverConfig::copyTimeout)
            .live(),
        Setting.of("sharedConnections", SharedConnections.class, ClientSettings::shared)
            .about("Whether short commands are multiplexed over one connection per node.", "off")
            .shown(FailoverConfig::sharedConnections)
            .live(),
        Setting.of(
                "sharedWriteLimit",
                Integer.class,
                (d, t) -> d.client.sharedWriteLimit(t.number(1, 100_000)))
            .about(
                "Maximum multiplexed writes in flight on each shared connection. The default is the pool's maximum size.")
            .shown(c -> c.sharedWriteLimit().orElse(c.poolConfig().getMaxTotal())),
        Setting.of("zone", String.class, ClientSettings::zone)
            .about("Zone of this client. Reads prefer nodes in this zone."),
        Setting.ofList("zones", String.class, ClientSettings::zones)
            .about("Zone of each node, as host:port=zone."),
        Setting.of(
                "subscribeByReadFrom",
                Boolean.class,
                (d, t) -> d.client.subscribeByReadFrom(t.truth()))
            .about(
                "Whether subscriptions follow the read policy instead of using the master.",
                "false")
            .shown(FailoverConfig::subscribeByReadFrom),
        Setting.of("touchKeys", Boolean.class, (d, t) -> d.client.touchKeys(t.truth()))
            .about(
                "Whether a master with LRU or LFU eviction is sent TOUCH for the reads that replicas and the client-side cache serve.",
                "true")
            .shown(FailoverConfig::touchKeys),
        Setting.of("callTimeout", Duration.class, (d, t) -> d.client.callTimeout(t.duration()))
            .about("Deadline of one call, including retries and waiting for a new master.", "10s")
            .shown(FailoverConfig::callTimeout)
            .live(),
        Setting.of("startTimeout", Duration.class, (d, t) -> d.client.startTimeout(t.duration()))
            .about("How long startup waits for a master; 0 does not wait.", "10s")
            .shown(FailoverConfig::startTimeout),
        Setting.of(
                "warmConnections",
                Integer.class,
                (d, t) -> d.client.warmConnections(t.number(0, 1_000)))
            .about("Connections that are opened to a new master before callers use it.", "8")
            .shown(FailoverConfig::warmConnections),
        Setting.of("warmTimeout", Duration.class, (d, t) -> d.client.warmTimeout(t.duration()))
            .about("Longest time that callers wait while those connections are opened.", "500ms")
            .shown(FailoverConfig::warmTimeout),
        Setting.of("retry.maxAttempts", Integer.class, ClientSettings::maxAttempts)
            .about("Maximum attempts of one call, including the first.", "1000")
            .shown(c -> c.retry().maxAttempts())
            .live(),
        Setting.of("retry.initialBackoff", Duration.class, ClientSettings::initialBackoff)
            .about("Delay before the first retry.", "5ms")
            .shown(c -> c.retry().initialBackoff())
            .live(),
        Setting.of("retry.maxBackoff", Duration.class, ClientSettings::maxBackoff)
            .about("Longest delay between two attempts.", "200ms")
            .shown(c -> c.retry().maxBackoff())
            .live(),
        Setting.ofList("retry.repeats", SideEffect.class, ClientSettings::repeats)
            .about("Classes of commands that are retried even if their outcome is unknown.", "read")
            .shown(c -> c.retry().repeats())
            .live(),
        Setting.of("retryWrites", Boolean.class, (d, t) -> d.client.retryWrites(t.truth()))
            .about(
                "Whether a write without a reply is retried if the new master provably lacks it. The client stores a marker key for the proof.",
                "false")
            .shown(FailoverConfig::retryWrites),
        Setting.of(
                "retryWritesKeyPrefix",
                String.class,
                (d, t) -> d.client.retryWritesKeyPrefix(t.value()))
            .about(
                "Prefix of the marker keys, for an ACL that restricts keys.",
                "jedis-failover-sent-")
            .shown(FailoverConfig::retryWritesKeyPrefix),
        Setting.of("jmx", Boolean.class, (d, t) -> d.jmx = t.truth())
            .about(
                "Whether the client is registered as an MBean, which can also start a switchover.",
                "false"),
        Setting.of("staticNodes", Boolean.class, (d, t) -> d.staticNodes = t.truth())
            .about("Whether to run without monitors, and so without automatic failover.", "false"),
        Setting.ofList("sentinels", String.class, ClientSettings::sentinels)
            .about("Existing Redis Sentinels as host[:port]. The default port is 26379."),
        Setting.of("sentinelUser", String.class, (d, t) -> d.login.sentinelUser = t.value())
            .secret()
            .about("ACL user for the Sentinels. It requires a Sentinel password."),
        Setting.of("sentinelPassword", String.class, (d, t) -> d.login.sentinelPassword = t.value())
            .secret()
            .about("Password for the Sentinels."),
        Setting.of("sentinelTls", Boolean.class, (d, t) -> d.login.sentinelTls = t.truth())
            .about("Whether connections to the Sentinels use TLS.", "false"));
  }

  /** A policy without a text here is offered by its name. */
  private static Map<String, String> policies() {
    Map<String, String> texts =
        Map.of(
            "master", "Reads from the master only.",
            "master-preferred", "Reads from the master, or from a replica if it is unavailable.",
            "replica", "Reads from replicas only.",
            "replica-preferred", "Reads from replicas, or from the master if none can serve.",
            "any", "Reads from all nodes, round-robin.",
            "lowest-latency", "Reads from the node with the lowest latency.");
    Map<String, String> policies = new LinkedHashMap<>();
    for (ReadFrom.Order order : ReadFrom.Order.values()) {
      String name = order.name().toLowerCase(Locale.ROOT).replace('_', '-');
      policies.put(name, texts.getOrDefault(name, ""));
    }
    return policies;
  }

  /** A YAML 1.1 parser turns {@code on} and {@code off} into booleans. */
  private static void shared(Draft draft, Text text) {
    draft.client.sharedConnections(
        switch (Spelling.plain(text.value().trim())) {
          case "true" -> SharedConnections.ON;
          case "false" -> SharedConnections.OFF;
          default -> text.oneOf(List.of(SharedConnections.values()), Enum::name);
        });
  }

  private static ReadFrom readFrom(Text text) {
    return ReadFrom.parse(text.value());
  }

  private static void zone(Draft draft, Text text) {
    draft.zone = zoneName(text, text.value().trim());
  }

  private static void zones(Draft draft, Text text) {
    Map<NodeAddress, String> zones = new HashMap<>();
    text.pairs("host:port=zone", Addresses::node)
        .forEach((node, zone) -> zones.put(node, zoneName(text, zone)));
    draft.zones = Map.copyOf(zones);
  }

  private static String zoneName(Text text, String zone) {
    if (zone.isEmpty() || zone.contains(",") || zone.contains("=")) {
      throw text.wrong("a non-empty zone name without commas or equals signs");
    }
    return zone;
  }

  private static void sentinels(Draft draft, Text text) {
    draft.sentinels.clear();
    draft.sentinels.addAll(List.of(text.addresses(15, Addresses::monitor)));
  }

  private static void maxAttempts(Draft draft, Text text) {
    int attempts = text.number(1, 10_000);
    draft.retry.add(r -> r.withMaxAttempts(attempts));
  }

  private static void initialBackoff(Draft draft, Text text) {
    draft.initialBackoff = text.duration(MIN_BACKOFF, MAX_BACKOFF);
  }

  private static void maxBackoff(Draft draft, Text text) {
    draft.maxBackoff = text.duration(MIN_BACKOFF, MAX_BACKOFF);
  }

  private static void repeats(Draft draft, Text text) {
    List<SideEffect> kinds = List.of(SideEffect.values());
    Set<SideEffect> repeats =
        text.list().stream()
            .map(word -> text.oneOf(word, kinds, Enum::name))
            .collect(Collectors.toSet());
    draft.client.retryRepeats(repeats.toArray(SideEffect[]::new));
    draft.retry.add(r -> r.repeating(repeats.toArray(SideEffect[]::new)));
  }
}
