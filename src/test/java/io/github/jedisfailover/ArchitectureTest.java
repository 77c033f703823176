package io.github.jedisfailover;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.github.jedisfailover.internal.base.runtime.OptionalModules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the shape of the house: who may import whom, and who owns time, threads and chance. */
class ArchitectureTest {
  private static final String HA = "io.github.jedisfailover";
  private static final String ROOT = "";
  private static final String INTERNAL = HA + ".internal..";

  /** Package -> what it may import of ours. The root package and integrations may import all. */
  static final Map<String, List<String>> MAY_IMPORT =
      Map.ofEntries(
          row("topology"),
          row("exceptions"),
          row("config", "internal.base.text", "topology"),
          row("event", "topology"),
          row("metrics", "topology"),
          row("health", "topology"),
          row(
              "internal.client",
              "internal.base.jedis",
              "config",
              "event",
              "exceptions",
              "health",
              "internal.client.execution",
              "internal.client.observe.jmx",
              "internal.client.observe",
              "internal.client.pool",
              "internal.client.probe",
              "internal.base.runtime",
              "internal.base.settings",
              "internal.discovery",
              "metrics",
              "topology",
              "internal.discovery.observer",
              "internal.discovery.staticnodes",
              "internal.monitor.embedded",
              "internal.discovery.embedded",
              "internal.discovery.startup",
              "internal.client.pool.connection",
              "internal.client.execution.adapter",
              "internal.client.execution.call",
              "internal.client.execution.consistency",
              "internal.client.execution.durability",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats"),
          row("internal.base.connection", "internal.base.text", "config", "topology"),
          row("internal.base.meters", "metrics", "topology"),
          row(
              "internal.client.execution.adapter",
              "config",
              "exceptions",
              "internal.base.runtime",
              "internal.client.execution.call",
              "internal.client.execution.consistency",
              "internal.client.execution.durability",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.pool.connection",
              "internal.client.probe",
              "internal.client.routing",
              "topology"),
          row(
              "internal.client.execution.batch",
              "config",
              "exceptions",
              "internal.base.runtime",
              "internal.client.execution.adapter",
              "internal.client.execution.call",
              "internal.client.execution.consistency",
              "internal.client.execution.durability",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.pool.connection",
              "internal.client.probe",
              "internal.client.routing",
              "metrics",
              "topology"),
          row(
              "internal.client.execution.call",
              "config",
              "exceptions",
              "internal.base.jedis",
              "internal.base.runtime",
              "internal.client.execution.consistency",
              "internal.client.execution.durability",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.pool.connection",
              "internal.client.pool.multiplex",
              "internal.client.probe",
              "internal.client.routing",
              "metrics",
              "topology"),
          row(
              "internal.client.execution.consistency",
              "config",
              "internal.base.runtime",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.pool.connection",
              "internal.client.probe",
              "internal.client.routing",
              "topology"),
          row(
              "internal.client.execution.durability",
              "config",
              "exceptions",
              "internal.base.runtime",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.pool.connection",
              "internal.client.pool.multiplex",
              "internal.client.probe",
              "internal.client.routing",
              "topology"),
          row(
              "internal.client.execution.failure",
              "exceptions",
              "internal.client.pool.connection",
              "internal.client.routing",
              "topology"),
          row(
              "internal.client.execution.route",
              "config",
              "internal.client.execution.failure",
              "internal.client.lag",
              "internal.client.pool",
              "internal.client.probe",
              "internal.client.routing",
              "topology"),
          row(
              "internal.client.execution.stats",
              "config",
              "internal.base.meters",
              "internal.base.runtime",
              "internal.client.execution.route",
              "internal.client.pool",
              "internal.client.routing",
              "metrics",
              "topology"),
          row(
              "internal.client.pool.connection",
              "internal.base.runtime",
              "internal.base.text",
              "internal.client.pool.multiplex",
              "internal.client.pool.socket"),
          row(
              "internal.client.pool.socket",
              "internal.base.runtime",
              "internal.client.pool.multiplex"),
          row(
              "internal.discovery.embedded",
              "config",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.discovery",
              "internal.discovery.lease",
              "internal.monitor.core",
              "internal.monitor.embedded",
              "topology"),
          row(
              "internal.discovery.observer.voter",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.base.text",
              "internal.discovery",
              "internal.discovery.lease",
              "topology"),
          row(
              "internal.discovery.startup",
              "config",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.base.text",
              "internal.discovery",
              "topology"),
          row(
              "internal.monitor.embedded",
              "config",
              "event",
              "internal.base.connection",
              "internal.base.meters",
              "internal.base.runtime",
              "internal.base.text",
              "internal.monitor.core",
              "internal.monitor",
              "internal.monitor.link",
              "internal.monitor.listener",
              "internal.monitor.store",
              "internal.monitor.wire",
              "metrics",
              "topology"),
          row(
              "internal.monitor.listener",
              "config",
              "internal.base.connection",
              "internal.monitor.core",
              "internal.monitor.listener.acl",
              "internal.monitor.listener.commands",
              "internal.base.runtime",
              "internal.monitor.store",
              "internal.monitor.wire",
              "topology",
              "internal.monitor.listener.clients"),
          row(
              "internal.monitor.listener.clients",
              "internal.monitor.core",
              "internal.monitor.listener.acl",
              "internal.monitor.wire",
              "topology"),
          row(
              "internal.monitor.listener.commands",
              "internal.base.text",
              "internal.monitor.core",
              "internal.monitor.listener.acl",
              "internal.monitor.wire",
              "topology",
              "internal.monitor.listener.clients",
              "internal.monitor.listener.help"),
          row(
              "internal.monitor.link",
              "internal.base.connection",
              "internal.monitor.core",
              "internal.base.runtime",
              "internal.base.text",
              "internal.monitor.wire",
              "topology"),
          row("internal.base.runtime", "topology", "event"),
          row("internal.base.jedis", "exceptions"),
          row(
              "internal.monitor.listener.help",
              "internal.monitor.listener.acl",
              "internal.monitor.wire"),
          row("internal.program.cli.console"),
          row(
              "internal.program.cli.deployment",
              "config",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.base.settings",
              "internal.base.text",
              "internal.program.cli.console",
              "internal.program.doctor",
              "topology"),
          row(
              "internal.program.cli.settle",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.base.text",
              "internal.program.cli.console",
              "internal.program.cli.deployment",
              "internal.program.doctor",
              "topology"),
          row("internal.program.sentinel.conf.option", "internal.monitor.core"),
          row("internal.program.sentinel.log", "internal.base.runtime", "internal.monitor.core"),
          row("internal.program.sentinel.script", "internal.base.runtime", "internal.monitor.core"),
          row("internal.client.pool.multiplex", "internal.base.runtime"),
          row(
              "internal.base.settings",
              "internal.base.jedis",
              "internal.base.text",
              "topology",
              "config"),
          row("internal.client.routing", "topology", "config"),
          row("internal.client.lag", "internal.base.text", "topology"),
          row(
              "internal.client.probe",
              "internal.base.connection",
              "internal.client.lag",
              "internal.base.runtime",
              "topology"),
          row("internal.monitor.core", "topology"),
          row("internal.monitor.listener.acl"),
          row(
              "internal.discovery.observer",
              "internal.base.text",
              "config",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.discovery",
              "internal.discovery.lease",
              "topology",
              "internal.discovery.observer.voter"),
          row(
              "internal.discovery.lease",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.base.text",
              "topology"),
          row(
              "internal.discovery.staticnodes",
              "config",
              "internal.monitor.core",
              "internal.base.runtime",
              "internal.discovery",
              "topology"),
          row(
              "internal.client.subscription",
              "config",
              "event",
              "internal.client.execution",
              "internal.client.pool",
              "internal.client.routing",
              "internal.base.runtime",
              "topology",
              "internal.client.execution.call",
              "internal.client.execution.consistency",
              "internal.client.execution.failure",
              "internal.client.execution.route",
              "internal.client.execution.stats"),
          row("internal.monitor.wire", "internal.base.text", "internal.monitor.core", "topology"),
          row(
              "internal.program.sentinel.conf",
              "internal.monitor.core",
              "topology",
              "internal.program.sentinel.conf.option"),
          row(
              "internal.program.sentinel.tls",
              "internal.base.connection",
              "internal.base.runtime",
              "internal.program.sentinel.conf.option"),
          row(
              "internal.monitor",
              "internal.monitor.core",
              "internal.base.runtime",
              "config",
              "topology",
              "event",
              "metrics",
              "internal.monitor.listener",
              "internal.monitor.link"),
          row(
              "internal.program.sentinel",
              "internal.monitor.core",
              "internal.program.sentinel.conf",
              "internal.monitor",
              "internal.program.sentinel.tls",
              "internal.base.runtime",
              "topology",
              "internal.monitor.store",
              "internal.monitor.listener",
              "config",
              "internal.base.connection",
              "internal.monitor.listener.acl",
              "internal.monitor.listener.commands",
              "metrics",
              "internal.monitor.link",
              "internal.program.sentinel.log",
              "internal.program.sentinel.script",
              "internal.program.sentinel.conf.option"),
          row("internal.program.doctor", "internal.base.text", "topology"),
          row(
              "internal.program.cli",
              "internal.base.text",
              "", // the client itself
              "internal.program.doctor",
              "internal.base.runtime",
              "config",
              "exceptions",
              "topology",
              "internal.program.cli.console",
              "internal.program.cli.deployment",
              "internal.program.cli.settle"),
          row(
              "internal.client.pool",
              "internal.client.pool.multiplex",
              "topology",
              "config",
              "internal.base.runtime",
              "metrics",
              "internal.base.meters",
              "internal.client.pool.connection",
              "internal.client.pool.socket"),
          row(
              "internal.discovery",
              "internal.base.text",
              "internal.monitor.core",
              "internal.monitor.wire",
              "config",
              "topology",
              "internal.base.connection"),
          row(
              "internal.client.execution",
              "internal.client.pool",
              "internal.client.lag",
              "internal.client.probe",
              "internal.base.runtime",
              "config",
              "exceptions",
              "metrics",
              "topology",
              "internal.client.execution.adapter",
              "internal.client.execution.batch",
              "internal.client.execution.call",
              "internal.client.execution.consistency",
              "internal.client.execution.route",
              "internal.client.execution.stats"),
          row("internal.client.observe.jmx", "health", "metrics", "topology"),
          row(
              "internal.client.observe",
              "internal.client.execution",
              "internal.client.pool",
              "internal.client.probe",
              "internal.client.lag",
              "internal.discovery",
              "internal.base.runtime",
              "internal.base.settings",
              "config",
              "event",
              "health",
              "metrics",
              "topology",
              "internal.client.execution.stats"),
          row(
              "internal.monitor.store",
              "internal.monitor.core",
              "internal.base.runtime",
              "topology"),
          row("internal.testkit", "internal.base.runtime"),
          row("internal.base.text", "topology"),
          row(
              "testing",
              "internal.base.jedis",
              "internal.base.text",
              ROOT,
              "config",
              "event",
              "metrics",
              "topology",
              "internal.base.runtime",
              "internal.testkit",
              "internal.monitor.store"),
          row("testing.junit", ROOT, "testing", "internal.base.runtime"),
          row(
              "testing.containers",
              ROOT,
              "testing",
              "internal.testkit",
              "config",
              "metrics",
              "topology"));

  /** What a package without I/O, clock, thread, lock, randomness or logging may use besides. */
  private static final List<String> PURE_JDK =
      List.of(
          "java.lang",
          "java.lang.invoke",
          "java.lang.runtime",
          "java.math",
          "java.util",
          "java.util.function",
          "java.util.stream",
          "java.util.regex");

  /** Reading them takes seconds: one set for all tests of classes. */
  static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(HA);

  private static Map.Entry<String, List<String>> row(String from, String... allowed) {
    return entry(
        HA + "." + from,
        Arrays.stream(allowed).map(a -> a.equals(ROOT) ? HA : HA + "." + a).toList());
  }

  static Stream<String> packages() {
    return MAY_IMPORT.keySet().stream().sorted();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("packages")
  void aPackageImportsOnlyWhatTheTableNames(String from) {
    List<String> reach = new ArrayList<>(MAY_IMPORT.get(from));
    reach.add(from);
    if (reach.contains(HA + ".metrics")) {
      reach.add(HA + ".internal.base.meters"); // whoever measures names a row of the table
    }
    noClasses()
        .that()
        .resideInAPackage(from)
        .should()
        .dependOnClassesThat(
            resideInAPackage(HA + "..").and(not(resideInAnyPackage(reach.toArray(String[]::new)))))
        .check(OURS);
  }

  @Test
  void everyPackageStandsInTheTable() {
    TreeSet<String> packages = new TreeSet<>();
    OURS.forEach(c -> packages.add(c.getPackageName()));
    packages.removeIf(p -> p.equals(HA) || p.startsWith(HA + ".integration."));
    assertThat(MAY_IMPORT.keySet()).containsAll(packages);
  }

  @Test
  void packagesHaveNoCycles() {
    // Not HA.(**): that leaves the root package out, and a cycle through it would pass.
    slices().matching("(**)").should().beFreeOfCycles().check(OURS);
  }

  @Test
  void topologyIsPure() {
    pure("topology", List.of("java.time"), List.of());
  }

  @Test
  void eventsArePure() {
    pure("event", List.of("java.time", HA + ".topology"), List.of());
  }

  @Test
  void healthReportsArePure() {
    pure("health", List.of("java.time", HA + ".topology"), List.of());
  }

  @Test
  void readingTextIsPure() {
    pure(
        "internal.base.text",
        List.of("java.time", "java.time.format", HA + ".topology"),
        List.of());
  }

  @Test
  void proofsOfTheLagArePure() {
    pure("internal.client.lag", List.of(HA + ".topology", HA + ".internal.base.text"), List.of());
  }

  @Test
  void theMonitorCoreIsPure() {
    pure("internal.monitor.core", List.of(HA + ".topology"), List.of());
  }

  @Test
  void theDoctorsRulesArePure() {
    pure(
        "internal.program.doctor",
        List.of(HA + ".topology", HA + ".internal.base.text"),
        List.of());
  }

  @Test
  void accessRulesArePure() {
    pure("internal.monitor.listener.acl", List.of("java.nio.charset", "java.security"), List.of());
  }

  @Test
  void theWireFormatIsPure() {
    pure(
        "internal.monitor.wire",
        List.of(
            HA + ".topology",
            HA + ".internal.monitor.core",
            HA + ".internal.base.text",
            "java.nio.charset"),
        List.of("java.io.ByteArrayOutputStream", "java.io.OutputStream"));
  }

  @Test
  void theServedCommandsArePure() {
    pure(
        "internal.monitor.listener.commands",
        List.of(
            HA + ".topology",
            HA + ".internal.monitor.core",
            HA + ".internal.monitor.wire",
            HA + ".internal.monitor.listener.acl",
            HA + ".internal.base.text",
            "java.nio.charset"),
        List.of());
  }

  @Test
  void theConfigFileFormatIsPure() {
    pure(
        "internal.program.sentinel.conf",
        List.of(HA + ".topology", HA + ".internal.monitor.core"),
        List.of());
  }

  @Test
  void routingIsPure() {
    pure(
        "internal.client.routing",
        List.of(HA + ".topology", HA + ".config", "redis.clients.jedis.args", "java.nio.charset"),
        List.of(
            // A cache of decisions that never change: it neither waits nor is seen from outside.
            "java.util.concurrent.ConcurrentHashMap",
            "redis.clients.jedis.CommandArguments",
            "redis.clients.jedis.Protocol",
            "redis.clients.jedis.Protocol$Command",
            "redis.clients.jedis.Protocol$Keyword",
            "redis.clients.jedis.commands.ProtocolCommand",
            "redis.clients.jedis.util.SafeEncoder"));
  }

  private static void pure(String ours, List<String> packages, List<String> classes) {
    List<String> reach = new ArrayList<>(PURE_JDK);
    reach.addAll(packages);
    reach.add(HA + "." + ours + "..");
    DescribedPredicate<JavaClass> allowed =
        resideInAnyPackage(reach.toArray(String[]::new))
            .or(
                DescribedPredicate.describe(
                    "one of " + classes, c -> classes.contains(c.getBaseComponentType().getName())))
            .or(DescribedPredicate.describe("primitive", c -> primitive(c)))
            .and(not(belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class, Random.class)))
            .and(not(belongToAnyOf(UUID.class, SplittableRandom.class)));
    classes()
        .that()
        .resideInAPackage(HA + "." + ours + "..")
        .should()
        .onlyDependOnClassesThat(allowed)
        .check(OURS);
  }

  private static boolean primitive(JavaClass c) {
    return c.getBaseComponentType().isPrimitive();
  }

  @Test
  void timeThreadsAndChanceComeFromRuntime() {
    // callMethod would not see System::nanoTime; accesses include method references.
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".internal.base.runtime..")
        .should()
        .accessTargetWhere(
            target(
                    owner(
                        belongToAnyOf(
                            System.class,
                            Instant.class,
                            LocalDateTime.class,
                            OffsetDateTime.class,
                            ZonedDateTime.class,
                            Clock.class,
                            Thread.class,
                            TimeUnit.class,
                            Timer.class,
                            ForkJoinPool.class,
                            ThreadPoolExecutor.class,
                            Executors.class)))
                .and(
                    target(
                        nameMatching(
                            "nanoTime|currentTimeMillis|now|system.*|sleep|new.*|commonPool|<init>"))))
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(
            Random.class, ThreadLocalRandom.class, SecureRandom.class, SplittableRandom.class)
        .orShould()
        .accessTargetWhere(
            target(owner(belongToAnyOf(Math.class))).and(target(nameMatching("random"))))
        .orShould()
        .accessTargetWhere(
            // Runs on the common pool; a plain CompletableFuture is only a slot for a value.
            target(owner(belongToAnyOf(CompletableFuture.class)))
                .and(target(nameMatching(".*Async|orTimeout|completeOnTimeout|delayedExecutor"))))
        .orShould()
        .accessTargetWhere(
            target(owner(belongToAnyOf(UUID.class))).and(target(nameMatching("randomUUID"))))
        .check(OURS);
  }

  /** An appender may block for as long as it likes. */
  @Test
  void whomAFailoverOrACallWaitsForLogsOnAnotherThread() {
    noClasses()
        .that()
        .resideInAnyPackage(
            HA + ".internal.monitor..",
            HA + ".internal.client.observe..",
            HA + ".internal.client.pool..",
            HA + ".internal.client.execution..",
            HA + ".internal.client.pool.multiplex..",
            HA + ".internal.client.subscription..",
            HA + ".internal.discovery.lease..",
            HA + ".internal.discovery.observer..",
            HA + ".internal.discovery.staticnodes..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.slf4j..")
        .check(OURS);
  }

  @Test
  void nothingIsSynchronized() throws IOException {
    // A virtual thread that blocks inside synchronized pins its carrier.
    noMethods().should().haveModifier(JavaModifier.SYNCHRONIZED).check(OURS);
    try (Stream<Path> sources = Files.walk(Path.of("src", "main", "java"))) {
      List<Path> withBlocks =
          sources
              .filter(Files::isRegularFile)
              .filter(f -> text(f).contains("synchronized ("))
              .toList();
      assertThat(withBlocks).isEmpty();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void optionalLibrariesStayOptional() {
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".integration..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.micrometer..", "org.springframework..", "io.opentelemetry..")
        .check(OURS);
  }

  @Test
  void picocliStaysInTheCommandLine() {
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".internal.program.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("picocli..")
        .check(OURS);
  }

  @Test
  void springKnowsOfInternalsOnlyTheNamesOfSettings() {
    noClasses()
        .that()
        .resideInAPackage(HA + ".integration.spring")
        .should()
        .dependOnClassesThat(
            resideInAPackage(INTERNAL)
                .and(
                    not(
                        resideInAnyPackage(
                            HA + ".internal.base.settings", HA + ".internal.base.jedis")))
                .and(not(equivalentTo(OptionalModules.class))))
        .check(OURS);
  }

  @Test
  void whatSaysThatJedisIsTooOldNeedsNoJedis() {
    noClasses()
        .that()
        .haveNameMatching(".*\\.(JedisVersion|JedisVersionAutoConfiguration|UnsupportedJedis\\w+)")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("redis.clients..")
        .check(OURS);
  }

  @Test
  void testFrameworksStayInsideTheTestKit() {
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".testing.junit")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.junit..", "org.opentest4j..", "org.assertj..", "org.awaitility..")
        .check(OURS);
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".internal.testkit")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("redis.embedded..")
        .check(OURS);
  }

  @Test
  void testcontainersStaysWithTheContainers() {
    noClasses()
        .that()
        .resideOutsideOfPackages(HA + ".testing.containers", HA + ".integration.spring")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.testcontainers..", "com.github.dockerjava..")
        .check(OURS);
  }

  @Test
  void resilience4jStaysInsideExecution() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            HA + ".internal.client.execution..", HA + ".internal.client.pool..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.github.resilience4j..")
        .check(OURS);
  }

  @Test
  void publicSignaturesShowNoInternals() {
    DescribedPredicate<JavaClass> hidden = resideInAnyPackage(INTERNAL, "io.github.resilience4j..");
    noMethods()
        .that()
        .arePublic()
        .and()
        .areDeclaredInClassesThat()
        .arePublic()
        .and()
        .areDeclaredInClassesThat()
        .resideOutsideOfPackage(INTERNAL)
        .should()
        .haveRawReturnType(hidden)
        .orShould()
        .haveRawParameterTypes(anyElementThat(hidden))
        .check(OURS);
  }
}
