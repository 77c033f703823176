package io.github.jedisfailover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Applies the selections of {@code pom.xml} and {@code .ci/tiers} to all test methods. */
@Tag("slow") // It loads all test classes.
class TiersTest {
  private static final List<Method> METHODS = new ArrayList<>();
  private static final Map<String, Selection> ROWS = new LinkedHashMap<>();
  private static Selection defaultTier;

  /**
   * @param topClass the class that Maven passes to JUnit, also for a {@code @Nested} test
   */
  private record Method(String topClass, String name, Set<String> tags, TestDescriptor test) {
    boolean isUnitTest() {
      return topClass.matches("[\\w.]+Test");
    }

    boolean isIntegrationTest() {
      return topClass.matches("[\\w.]+IT");
    }

    @Override
    public String toString() {
      return topClass + "#" + name + " " + tags;
    }
  }

  /** Each value is a tag expression, or empty if it selects nothing. */
  private record Selection(String unit, String integration) {
    boolean contains(Method method) {
      String tags = method.isUnitTest() ? unit : method.isIntegrationTest() ? integration : "";
      return !tags.isEmpty() && TagFilter.includeTags(tags).apply(method.test()).included();
    }
  }

  @BeforeAll
  static void readSelections() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));
    defaultTier =
        new Selection(
            property(pom, "unit.groups"),
            "(%s) & !(%s)".formatted(property(pom, "it.groups"), property(pom, "it.excluded")));
    for (String line : Files.readAllLines(Path.of(".ci", "tiers"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] cells = line.split(";");
        ROWS.put(cells[0].strip(), new Selection(cells[1].strip(), cells[2].strip()));
      }
    }
  }

  /** The first value is the default, and later ones belong to profiles. */
  private static String property(String pom, String name) {
    Pattern element = Pattern.compile("<" + name + ">(.+)</");
    return element.matcher(pom).results().findFirst().orElseThrow().group(1);
  }

  @BeforeAll
  static void discoverMethods() {
    PostDiscoveryFilter collector =
        test -> {
          if (test.getSource().orElse(null) instanceof MethodSource source) {
            String topClass = test.getUniqueId().getSegments().get(1).getValue();
            Set<String> tags =
                test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
            METHODS.add(new Method(topClass, source.getMethodName(), tags, test));
          }
          return FilterResult.included("");
        };
    LauncherFactory.create()
        .discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClasspathRoots(Set.of(Path.of("target", "test-classes"))))
                .filters(collector)
                .build());
  }

  private static boolean inGate(Method method) {
    return defaultTier.contains(method) || ROWS.get("gate").contains(method);
  }

  /** The test of a JUnit extension launches static nested classes, which Maven ignores. */
  private static boolean isLaunchedByItsOuterClass(Method method) {
    String[] names = method.topClass().split("\\$");
    Path source = Path.of("src/test/java", names[0].replace('.', '/') + ".java");
    try {
      String text = Files.readString(source);
      return names.length == 2
          && text.contains("LauncherFactory")
          && text.matches("(?s).*\\b(%1$s\\.class|extends %1$s)\\b.*".formatted(names[1]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A test that needs Actuator runs only in the JVMs that an integration test beside it starts. */
  private static boolean isLaunchedOnOtherBoots(Method method) {
    Path source = Path.of("src/test/java", method.topClass().replace('.', '/') + ".java");
    String name = method.topClass().substring(method.topClass().lastIndexOf('.') + 1);
    try (Stream<Path> files = Files.list(source.getParent())) {
      for (Path file : files.filter(each -> each.toString().endsWith("IT.java")).toList()) {
        if (Files.readString(file)
            .matches("(?s).*BootTests\\.run\\([^;]*\\b" + name + "\\.class.*")) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** This also fails for a class whose name Maven does not recognize as that of a test. */
  @Test
  void eachTestBelongsToTheGateOrToAPart() {
    assertThat(METHODS)
        .isNotEmpty()
        .filteredOn(method -> !inGate(method) && !isLaunchedByItsOuterClass(method))
        .filteredOn(method -> ROWS.values().stream().noneMatch(row -> row.contains(method)))
        .filteredOn(method -> !isLaunchedOnOtherBoots(method))
        .isEmpty();
  }

  @Test
  void eachPartHasTestsAndACommand() throws IOException {
    String script = Files.readString(Path.of(".ci", "long"));
    ROWS.forEach(
        (name, row) -> {
          assertThat(METHODS.stream().anyMatch(row::contains)).as("%s has tests", name).isTrue();
          if (!"gate".equals(name)) {
            assertThat(script).contains("\npart_" + name + "() {");
          }
        });
  }

  /** {@code Seeds} gives the random unit tests other inputs in the gate's second run. */
  @Test
  void theGateRunsOnlyRandomUnitTestsTwice() {
    assertThat(METHODS)
        .filteredOn(defaultTier::contains)
        .filteredOn(ROWS.get("gate")::contains)
        .allMatch(method -> method.isUnitTest() && method.tags().contains("random"));
  }

  @Test
  void theGateHasAllUnitTestsAndAllTestsOfSafetyDurabilityAndFailover() {
    assertThat(METHODS)
        .filteredOn(
            method ->
                method.isUnitTest()
                    || method
                        .topClass()
                        .matches(".*\\.acceptance\\.(safety|durability|failover|election)\\..*"))
        .isNotEmpty()
        .filteredOn(method -> !inGate(method))
        .isEmpty();
  }

  /** The other tiers permit these tests to be skipped. */
  @Test
  void eachTestOfVirtualThreadsRunsOnANewerJdk() {
    assertThat(METHODS)
        .filteredOn(method -> method.tags().contains("virtual"))
        .isNotEmpty()
        .allMatch(ROWS.get("servers")::contains);
  }

  @Test
  void noTagIsMisspelled() {
    Set<String> known = new HashSet<>(Set.of("alone"));
    for (Selection row : ROWS.values()) {
      known.addAll(List.of((row.unit() + " " + row.integration()).split("\\W+")));
    }
    assertThat(METHODS).filteredOn(method -> !known.containsAll(method.tags())).isEmpty();
  }
}
