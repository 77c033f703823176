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
 * The library's jar is on everybody's class path: it carries nothing that only a program runs. The
 * Sentinel program's jar has rooms of its choice: all that it runs through.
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

  /** The compiler copies them into whoever uses them, and leaves no trace. */
  private static boolean onlyConstants(JavaClass c) {
    return c.getMethods().isEmpty()
        && !c.getFields().isEmpty()
        && !c.isAssignableTo(Throwable.class);
  }

  private static String file(JavaClass c) {
    return c.getName().replaceFirst("\\$.*", "");
  }

  @Test
  void theSentinelProgramHasEachRoomThatItReaches() throws IOException {
    String assembly = Files.readString(Path.of("src/sentinel/assembly.xml"));
    Set<String> missing = new TreeSet<>();
    for (JavaClass c : reachedFrom(c -> c.getName().endsWith(".sentinel.Main"), c -> true)) {
      String room = c.getPackageName().replace('.', '/');
      while (!assembly.contains("<include>" + room + "/**</include>") && room.contains("/")) {
        room = room.substring(0, room.lastIndexOf('/'));
      }
      if (!room.contains("/")) {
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
