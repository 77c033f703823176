package io.github.jedisfailover.internal.settings;

import io.github.jedisfailover.config.ListenerTls;
import io.github.jedisfailover.config.PubSubBuffer;
import io.github.jedisfailover.config.SentinelDeparture;
import io.github.jedisfailover.config.WhenUncertain;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What {@code MonitorConfig} and {@code ListenerConfig} have. */
final class MonitorSettings {
  private static final int KIB = 1024;
  private static final int MAX_BUFFER = 256 * KIB * KIB;

  private MonitorSettings() {}

  static List<Setting> all() {
    return Stream.of(
            own(),
            StoresDraft.settings(
                "voterTls.",
                "File with the certificate shown to voters that ask for one.",
                d -> d.voterTls("voterTls")),
            StoresDraft.settings(
                "listener.tls.",
                "File with the certificate of the voter.",
                d -> d.listenerTls("listener.tls").stores))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Setting> own() {
    return List.of(
        Setting.ofList("monitors", String.class, (d, t) -> d.voters(t.addresses(15)))
            .about("All voters, host:port, the same list in every JVM."),
        Setting.of("listen", String.class, MonitorSettings::listen)
            .about(
                "The one of the monitors that this JVM runs; auto: the one at this host; none: it"
                    + " observes."),
        Setting.of(
                "stateDirectory",
                String.class,
                (d, t) -> d.monitor(t.name()).stateDirectory(path(t)))
            .about("Directory for identity, epochs and votes of this voter; in memory by default."),
        Setting.of("quorum", Integer.class, (d, t) -> d.monitor(t.name()).quorum(t.number(1, 15)))
            .about("Voters that must call the master down; the majority by default."),
        Setting.of(
                "downAfter", Duration.class, (d, t) -> d.monitor(t.name()).downAfter(t.duration()))
            .about(
                "Silence after which the master is called down, down-after-milliseconds.", "30s"),
        Setting.of(
                "masterRebootDownAfterPeriod",
                Duration.class,
                (d, t) -> d.monitor(t.name()).masterRebootDownAfterPeriod(t.duration()))
            .about(
                "How long a restarted master may load its data, master-reboot-down-after-period; as"
                    + " downAfter by default, zero: as long as it needs."),
        Setting.of(
                "failoverTimeout",
                Duration.class,
                (d, t) -> d.monitor(t.name()).failoverTimeout(t.duration()))
            .about("As failover-timeout of Sentinel.", "180s"),
        Setting.of(
                "parallelSyncs",
                Integer.class,
                (d, t) -> d.monitor(t.name()).parallelSyncs(t.number(1, 100)))
            .about("As parallel-syncs of Sentinel.", "1"),
        Setting.of("copies", Integer.class, (d, t) -> d.monitor(t.name()).copies(t.number(0, 10)))
            .about(
                "Replicas that must have a write before it counts as replicated; the same in all"
                    + " voters.",
                "0"),
        Setting.of(
                "whenUncertain",
                WhenUncertain.class,
                (d, t) ->
                    d.monitor(t.name())
                        .whenUncertain(t.oneOf(List.of(WhenUncertain.values()), Enum::name)))
            .about(
                "Whether to wait or to promote when every available master may lack data.", "wait"),
        Setting.of(
                "restartGrace",
                Duration.class,
                (d, t) -> d.monitor(t.name()).restartGrace(t.duration()))
            .about("How long a master whose process has ended may take to come back.", "0ms"),
        Setting.ofList("renameCommand", String.class, MonitorSettings::renameCommand)
            .about("As rename-command of Sentinel: command=name, the name that the nodes know."),
        Setting.ofList("without", SentinelDeparture.class, MonitorSettings::without)
            .about("Departures from Sentinel's rules to switch off."),
        Setting.ofList(
                "listener.bind",
                String.class,
                (d, t) -> d.listener(t.name()).bind(t.list().toArray(String[]::new)))
            .about("Hosts to listen on, with the port of listen; the host of listen by default."),
        Setting.of(
                "listener.requirePass",
                String.class,
                (d, t) -> d.listener(t.name()).requirePass(t.value()))
            .secret()
            .about("Password of the default user, which observers need too."),
        Setting.ofList("listener.users", String.class, MonitorSettings::users)
            .secret()
            .about("Lines of an ACL file."),
        Setting.of(
                "listener.aclFile", String.class, (d, t) -> d.listener(t.name()).aclFile(path(t)))
            .about("ACL file; instead of users and password."),
        Setting.of(
                "listener.aclLogMaxLen",
                Integer.class,
                (d, t) -> d.listener(t.name()).aclLogMaxLen(t.number(0, 10_000)))
            .about("As acllog-max-len.", "128"),
        Setting.of(
                "listener.protectedMode",
                Boolean.class,
                (d, t) -> d.listener(t.name()).protectedMode(t.truth()))
            .about("As protected-mode.", "false"),
        Setting.of(
                "listener.maxClients",
                Integer.class,
                (d, t) -> d.listener(t.name()).maxClients(t.number(1, 10_000)))
            .about("As maxclients; a thread each.", "1024"),
        Setting.of(
                "listener.timeout",
                Duration.class,
                (d, t) -> d.listener(t.name()).timeout(t.duration()))
            .about("As timeout; zero: never.", "10m"),
        Setting.of(
                "listener.maxRequestBytes",
                Integer.class,
                (d, t) -> d.listener(t.name()).maxRequestBytes(t.number(KIB, 16 * KIB * KIB)))
            .about("Longest request.", "65536"),
        Setting.of(
                "listener.maxArguments",
                Integer.class,
                (d, t) -> d.listener(t.name()).maxArguments(t.number(10, 100_000)))
            .about("Most arguments of a request.", "64"),
        Setting.of("listener.pubSub.hardBytes", Integer.class, MonitorSettings::hardBytes)
            .about("The hard limit of client-output-buffer-limit pubsub.", "1048576"),
        Setting.of("listener.pubSub.softBytes", Integer.class, MonitorSettings::softBytes)
            .about("The soft limit.", "262144"),
        Setting.of("listener.pubSub.softTime", Duration.class, MonitorSettings::softTime)
            .about("How long it may be above the soft one.", "1m"),
        Setting.of(
                "listener.tls.port",
                Integer.class,
                (d, t) -> d.listenerTls(t.name()).port = t.number(1, 65_535))
            .about("The port; needs a key store."),
        Setting.of("listener.tls.clients", String.class, MonitorSettings::certificates)
            .about("Certificates that clients have to show: none, optional or required.")
            .choice("none", "They show none.")
            .choice("optional", "One that is shown has to be good.")
            .choice("required", "Each shows a good one."));
  }

  private static void listen(Draft draft, Text text) {
    try {
      draft.monitor(text.name()).listen(text.value());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(text.name() + ": " + e.getMessage(), e);
    }
  }

  private static void renameCommand(Draft draft, Text text) {
    for (String pair : text.list()) {
      String[] names = pair.split("=", -1);
      if (names.length != 2) {
        throw text.wrong("pairs of command=name, with commas between");
      }
      draft.monitor(text.name()).renameCommand(names[0].trim(), names[1].trim());
    }
  }

  private static void without(Draft draft, Text text) {
    List<SentinelDeparture> all = List.of(SentinelDeparture.values());
    draft
        .monitor(text.name())
        .without(
            text.list().stream()
                .map(word -> text.oneOf(word, all, Enum::name))
                .toArray(SentinelDeparture[]::new));
  }

  private static void certificates(Draft draft, Text text) {
    draft.listenerTls(text.name()).clients =
        text.oneOf(List.of(ListenerTls.ClientCertificates.values()), Enum::name);
  }

  private static Path path(Text text) {
    try {
      return Path.of(text.value());
    } catch (InvalidPathException e) {
      throw text.wrong("a path");
    }
  }

  /** Rules have spaces and commas: one user a line, or between semicolons. */
  private static void users(Draft draft, Text text) {
    draft.listener(text.name()).users(text.value().strip().split("\\s*[;\\n]\\s*"));
  }

  private static void hardBytes(Draft draft, Text text) {
    int bytes = text.number(KIB, MAX_BUFFER);
    draft.pubSubBuffer(
        text.name(), b -> new PubSubBuffer(bytes, Math.min(bytes, b.softBytes()), b.softTime()));
  }

  private static void softBytes(Draft draft, Text text) {
    int bytes = text.number(KIB, MAX_BUFFER);
    draft.pubSubBuffer(text.name(), b -> new PubSubBuffer(b.hardBytes(), bytes, b.softTime()));
  }

  private static void softTime(Draft draft, Text text) {
    draft.pubSubBuffer(
        text.name(), b -> new PubSubBuffer(b.hardBytes(), b.softBytes(), text.duration()));
  }
}
