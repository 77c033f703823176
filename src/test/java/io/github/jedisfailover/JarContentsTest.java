package io.github.jedisfailover;

import static io.github.jedisfailover.ArchitectureTest.OURS;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The library's jar is on every user's class path, so it contains no class that only the standalone
 * programs need. The Sentinel program's jar contains selected packages, which must include every
 * class that the program depends on.
 */
class JarContentsTest {
  private static final Pattern PROGRAMS = Pattern.compile(".*\\.internal\\.program(\\..*)?");

  @Test
  void eachClassOfTheLibraryIsReachedFromTheApi() {
    Set<JavaClass> reached =
        reachedFrom(c -> !c.getPackageName().contains(".internal"), c -> !ofPrograms(c));
    Set<String> left = new TreeSet<>();
    OURS.stream().filter(c -> !ofPrograms(c) && !onlyConstants(c)).forEach(c -> left.add(file(c)));
    reached.forEach(c -> left.remove(file(c)));
    left.removeIf(name -> name.endsWith(".package-info"));
    assertThat(left).as("classes in the library's jar that no API needs").isEmpty();
  }

  /** The compiler inlines constants, so their use leaves no dependency in the bytecode. */
  private static boolean onlyConstants(JavaClass c) {
    return c.getMethods().isEmpty()
        && !c.getFields().isEmpty()
        && !c.isAssignableTo(Throwable.class);
  }

  private static String file(JavaClass c) {
    return c.getName().replaceFirst("\\$.*", "");
  }

  @Test
  void theSentinelJarIncludesEveryPackageThatItNeeds() throws IOException {
    String assembly = Files.readString(Path.of("src/assembly/sentinel.xml"));
    Set<String> missing = new TreeSet<>();
    for (JavaClass c : reachedFrom(c -> c.getName().endsWith(".sentinel.Main"), c -> true)) {
      String packagePath = c.getPackageName().replace('.', '/');
      while (!assembly.contains("<include>" + packagePath + "/**</include>")
          && packagePath.contains("/")) {
        packagePath = packagePath.substring(0, packagePath.lastIndexOf('/'));
      }
      if (!packagePath.contains("/")) {
        missing.add(c.getName());
      }
    }
    assertThat(missing).as("classes that the program runs and its jar lacks").isEmpty();
  }

  private static Set<JavaClass> reachedFrom(
      Predicate<JavaClass> begin, Predicate<JavaClass> through) {
    Set<JavaClass> reached = new HashSet<>();
    Deque<JavaClass> next = new ArrayDeque<>();
    OURS.stream().filter(begin).forEach(next::add);
    while (!next.isEmpty()) {
      JavaClass current = next.pop();
      if (OURS.contain(current.getName()) && through.test(current) && reached.add(current)) {
        current
            .getDirectDependenciesFromSelf()
            .forEach(d -> next.add(d.getTargetClass().getBaseComponentType()));
      }
    }
    return reached;
  }

  private static boolean ofPrograms(JavaClass c) {
    return PROGRAMS.matcher(c.getPackageName()).matches();
  }
}
