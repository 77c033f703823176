package io.github.jedisfailover;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitReference;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that class initialization has no cycles. The JVM locks a class while it initializes it, so
 * two classes that need each other deadlock if two threads each start with a different one. This
 * happens once in hundreds of starts, and thread dumps do not report it as a deadlock. The analysis
 * follows declared call targets, but not overriding methods or lambdas.
 */
@Tag("slow")
class ClassInitializationTest {
  private static final String OURS = "io.github.jedisfailover";

  private final Map<JavaClass, Set<JavaClass>> needs = new HashMap<>();

  @Test
  void classInitializationHasNoCycles() {
    JavaClasses all =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(OURS);
    assertThat(all.size()).isGreaterThan(500);
    assertThat(inCycles(all)).isEmpty();
  }

  @Test
  void aCycleThroughAConstantOfASubtypeIsDetected() {
    assertThat(inCycles(new ClassFileImporter().importClasses(Shape.class, Dot.class)))
        .containsExactly(Dot.class.getName(), Shape.class.getName());
  }

  private List<String> inCycles(JavaClasses classes) {
    classes.forEach(type -> needs.put(type, neededBy(type)));
    return classes.stream().filter(this::needsItself).map(JavaClass::getName).sorted().toList();
  }

  private boolean needsItself(JavaClass type) {
    Set<JavaClass> seen = new HashSet<>();
    Deque<JavaClass> open = new ArrayDeque<>(needs.get(type));
    while (!open.isEmpty()) {
      JavaClass next = open.remove();
      if (seen.add(next)) {
        open.addAll(needs.getOrDefault(next, Set.of()));
      }
    }
    return seen.contains(type);
  }

  private static Set<JavaClass> neededBy(JavaClass type) {
    Set<JavaClass> needed = new HashSet<>();
    // No thread starts with an anonymous class, because only its enclosing code can refer to it.
    if (!type.isInterface() && !type.isAnonymousClass()) {
      needed.addAll(type.getAllRawSuperclasses());
      type.getAllRawInterfaces().stream()
          .filter(ClassInitializationTest::hasDefaults)
          .forEach(needed::add);
    }
    Set<JavaMember> used = new HashSet<>();
    type.getStaticInitializer().ifPresent(code -> collect(code, used));
    used.stream()
        .filter(member -> member instanceof JavaConstructor || is(member, JavaModifier.STATIC))
        .forEach(member -> needed.add(member.getOwner()));
    needed.remove(type);
    return needed;
  }

  private static void collect(JavaCodeUnit code, Set<JavaMember> used) {
    for (JavaAccess<?> access : code.getAccessesFromSelf()) {
      boolean later = access.isDeclaredInLambda() || access instanceof JavaCodeUnitReference;
      if (!later && access.getTargetOwner().getName().startsWith(OURS)) {
        access
            .getTarget()
            .resolveMember()
            .filter(used::add)
            .filter(JavaCodeUnit.class::isInstance)
            .ifPresent(called -> collect((JavaCodeUnit) called, used));
      }
    }
  }

  private static boolean hasDefaults(JavaClass type) {
    return type.getMethods().stream()
        .anyMatch(m -> !is(m, JavaModifier.ABSTRACT) && !is(m, JavaModifier.STATIC));
  }

  private static boolean is(JavaMember member, JavaModifier modifier) {
    return member.getModifiers().contains(modifier);
  }

  private interface Shape {
    Shape NONE = new Dot();

    default boolean isNone() {
      return equals(NONE);
    }
  }

  private record Dot() implements Shape {}
}
