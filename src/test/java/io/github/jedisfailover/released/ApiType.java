package io.github.jedisfailover.released;

import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the permitted uses of one public type. Facts never describe a restriction, so a compatible
 * change only adds lines.
 */
final class ApiType {
  private static final String OPEN = " may have subtypes";

  private final Facts facts;
  private final Class<?> type;
  private final Predicate<Class<?>> hidden;
  private final Lineage lineage;
  private final Signature signature;
  private final boolean open;

  /**
   * @param hidden whether a type is unlisted, so that its members are listed with its subtypes
   */
  ApiType(Facts facts, Class<?> type, Predicate<Class<?>> hidden) {
    this.facts = facts;
    this.type = type;
    this.hidden = hidden;
    this.lineage = Lineage.of(type);
    this.signature = new Signature(lineage.text());
    this.open = isOpen(type);
  }

  private static boolean isOpen(Class<?> type) {
    return !type.isSealed()
        && !type.isAnnotation()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors()).anyMatch(c -> isShown(c, true)));
  }

  private static boolean isShown(Member member, boolean toSubclasses) {
    int modifiers = member.getModifiers();
    return !member.isSynthetic()
        && (Modifier.isPublic(modifiers) || toSubclasses && Modifier.isProtected(modifiers));
  }

  void tell() {
    kind();
    supertypes(type);
    List<Class<?>> known = lineage.types().stream().filter(t -> !isOurs(t)).toList();
    known.forEach(t -> Lineage.direct(t).forEach(s -> facts.imply(is(s))));
    known.stream().flatMap(this::methods).forEach(this::imply);
    lineage.types().stream().filter(this::isOurs).forEach(this::members);
    Stream.of(type.getDeclaredConstructors()).forEach(this::constructor);
    if (open) {
      Stream.of(type.getMethods()).forEach(this::duty);
    }
  }

  private void duty(Method method) {
    String fact = line(signature.call(method) + " has to be implemented");
    if (Modifier.isAbstract(method.getModifiers())) {
      facts.demand(fact, line(OPEN));
    } else {
      facts.imply(fact); // existing implementations remain valid
    }
  }

  /** Whether the members of the declaring type are listed with this type. */
  private boolean isOurs(Class<?> declaring) {
    return declaring == type || hidden.test(declaring);
  }

  private String line(String fact) {
    return type.getCanonicalName() + fact;
  }

  private String is(Type supertype) {
    return line(" is " + lineage.text().of(supertype));
  }

  private void kind() {
    String kind = type.isInterface() ? " interface" : " class";
    facts.add(line((type.isAnnotation() ? " annotation" : kind) + lineage.text().variables(type)));
    if (open) {
      facts.add(line(OPEN));
    }
    if (type.isRecord()) {
      facts.add(
          Stream.of(type.getRecordComponents())
              .map(c -> lineage.text().of(c.getGenericType()) + " " + c.getName())
              .collect(Collectors.joining(", ", line(" record("), ")")));
    }
    if (type.isAnnotationPresent(Target.class)) {
      Stream.of(type.getAnnotation(Target.class).value())
          .forEach(place -> facts.add(line(" may stand at " + place)));
    }
  }

  /** Lists the nearest supertypes that are visible to users. */
  private void supertypes(Class<?> of) {
    for (Type supertype : Lineage.direct(of)) {
      if (hidden.test(Lineage.raw(supertype))) {
        supertypes(Lineage.raw(supertype));
      } else if (supertype != Object.class) {
        facts.add(is(supertype));
      }
    }
  }

  private Stream<Method> methods(Class<?> declaring) {
    return Stream.of(declaring.getDeclaredMethods())
        .filter(m -> isShown(m, open))
        .filter(m -> declaring == type || !declaring.isInterface() || !isStatic(m));
  }

  private static boolean isStatic(Member member) {
    return Modifier.isStatic(member.getModifiers());
  }

  private void imply(Method method) {
    facts.imply(line(signature.of(method)));
    facts.imply(line(signature.withArray(method)));
  }

  private void members(Class<?> declaring) {
    Stream.of(declaring.getDeclaredFields()).filter(f -> isShown(f, open)).forEach(this::field);
    methods(declaring).forEach(this::method);
  }

  private void field(Field field) {
    facts.add(line(signature.of(field)));
    boolean plain = field.getType().isPrimitive() || field.getType() == String.class;
    if (plain && isStatic(field)) {
      facts.add(line("#" + field.getName() + " = " + quoted(value(field))));
    }
  }

  private static Object value(Field constant) {
    try {
      return constant.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private void method(Method method) {
    String whole = line(signature.of(method));
    if (!facts.hold(whole)) { // otherwise a supertype already declares it
      facts.add(whole);
    }
    imply(method);
    if (type.isAnnotation()) {
      annotationMember(method);
    }
    boolean fixed = Modifier.isFinal(method.getModifiers()) || isStatic(method);
    if (open && !type.isInterface() && !fixed) {
      facts.add(line(signature.call(method) + " may be overridden"));
    }
  }

  private void annotationMember(Method method) {
    String fact = line("#" + method.getName() + " has to be given");
    if (method.getDefaultValue() == null) {
      facts.demand(fact, line(" annotation"));
    } else {
      facts.imply(fact);
      facts.add(line("#" + method.getName() + " = " + defaultValue(method)));
    }
  }

  private static Object defaultValue(Method method) {
    Object value = method.getDefaultValue();
    return value instanceof Object[] several ? List.of(several) : quoted(value);
  }

  private static Object quoted(Object value) {
    return value instanceof String ? "\"" + value + "\"" : value;
  }

  private void constructor(Constructor<?> constructor) {
    if (isShown(constructor, false) && !Modifier.isAbstract(type.getModifiers())) {
      facts.add(line(signature.of("new", constructor)));
    }
    if (isShown(constructor, true) && open) {
      facts.add(line(signature.of("super", constructor)));
    }
  }
}
