package io.github.jedisfailover;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.OptionalModules;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.base.text.Shown;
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
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which packages are pure, and which may use time, threads and each library. */
@Tag("slow")
class ArchitectureTest {
  private static final String HA = "io.github.jedisfailover";
  private static final String INTERNAL = HA + ".internal..";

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
          "java.util.regex",
          "org.jspecify.annotations");

  /** Reading them takes seconds: one set for all tests of classes. */
  static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(HA);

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
    pure("internal.base.replication", List.of(HA + ".topology"), List.of());
  }

  @Test
  void theMonitorCoreIsPure() {
    pure("internal.monitor.core", List.of(HA + ".topology", HA + ".internal.base.text"), List.of());
  }

  @Test
  void nodeElectionIsPure() {
    pure(
        "internal.monitor.election",
        List.of(
            HA + ".topology",
            HA + ".internal.monitor.core..",
            HA + ".internal.monitor.wire",
            HA + ".internal.base.replication",
            HA + ".internal.base.text",
            "java.nio.charset",
            "java.util.zip"),
        List.of());
  }

  @Test
  void theSentinelPortsRepliesArePure() {
    pure(
        "internal.monitor.port",
        List.of(HA + ".topology", HA + ".internal.monitor.core.."),
        List.of());
  }

  @Test
  void theDoctorsRulesArePure() {
    pure(
        "internal.program.doctor",
        List.of(HA + ".topology", HA + ".internal.base.text"),
        List.of(HA + ".internal.monitor.election.register.MasterHistory"));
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
            HA + ".internal.monitor.core..",
            HA + ".internal.base.text",
            "java.nio.charset"),
        List.of("java.io.ByteArrayOutputStream", "java.io.OutputStream"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"commands", "clients", "help"})
  void theServedCommandsArePure(String name) {
    pure(
        "internal.monitor.listener." + name,
        List.of(
            HA + ".topology",
            HA + ".internal.monitor.core..",
            HA + ".internal.monitor.wire",
            HA + ".internal.monitor.listener.acl",
            HA + ".internal.monitor.listener.clients",
            HA + ".internal.monitor.listener.help",
            HA + ".internal.base.text",
            "java.nio.charset"),
        List.of());
  }

  @Test
  void theConfigFileFormatIsPure() {
    pure(
        "internal.program.sentinel.conf",
        List.of(HA + ".topology", HA + ".internal.monitor.core..", HA + ".internal.base.text"),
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
            ServerError.class.getName(),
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
            HA + ".internal.monitor",
            HA + ".internal.monitor.embedded..",
            HA + ".internal.monitor.link..",
            HA + ".internal.client.cache",
            HA + ".internal.client.observe",
            HA + ".internal.client.pool..",
            HA + ".internal.client.execution..",
            HA + ".internal.client.subscription..",
            HA + ".internal.discovery.election..",
            HA + ".internal.discovery.lease..",
            HA + ".internal.discovery.observer..",
            HA + ".internal.discovery.port..",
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
        .resideInAnyPackage("org.springframework..", "io.opentelemetry..")
        .check(OURS);
    noClasses()
        .that()
        .resideOutsideOfPackages(HA + ".integration..", HA + ".internal.program.cli.monitor")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.micrometer..")
        .check(OURS);
  }

  /** No other class may fail to load if Caffeine is missing. */
  @Test
  void onlyTheStoreOfTheCacheUsesCaffeine() {
    noClasses()
        .that()
        .doNotHaveSimpleName("EntryStore")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.github.benmanes..")
        .check(OURS);
  }

  @Test
  void theLibrariesOfTheCommandLineStayThere() {
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".internal.program.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "picocli..",
            "org.yaml..",
            "io.micrometer.prometheusmetrics..",
            "io.prometheus..",
            "com.sun.net.httpserver..")
        .check(OURS);
  }

  @Test
  void springKnowsOfInternalsOnlyTheNamesOfSettings() {
    noClasses()
        .that()
        .resideInAPackage(HA + ".integration.spring..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(INTERNAL)
                .and(
                    not(
                        resideInAnyPackage(
                            HA + ".internal.base.settings", HA + ".internal.base.jedis")))
                .and(
                    not(
                        belongToAnyOf(
                            MonotonicClock.class,
                            OptionalModules.class,
                            ServerError.class,
                            Shown.class))))
        .check(OURS);
  }

  /** No other class may fail to load if Lettuce is missing. */
  @Test
  void lettuceAndNettyStayInTheTransport() {
    noClasses()
        .that()
        .resideOutsideOfPackage(HA + ".integration.spring.internal")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.lettuce..", "io.netty..")
        .check(OURS);
  }

  @Test
  void whatSaysThatJedisIsTooOldNeedsNoJedis() {
    noClasses()
        .that()
        .haveNameMatching(
            ".*\\.(JedisVersion|LateCast|JedisVersionAutoConfiguration|UnsupportedJedis\\w+)")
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
