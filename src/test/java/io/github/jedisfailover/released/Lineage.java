package io.github.jedisfailover.released;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A type and all its supertypes.
 *
 * @param types the type itself, followed by its supertypes
 * @param text formats types with the supertypes' variables resolved
 */
record Lineage(Set<Class<?>> types, TypeText text) {
  static Lineage of(Class<?> type) {
    Set<Class<?>> types = new LinkedHashSet<>();
    Map<TypeVariable<?>, Type> known = new HashMap<>();
    collect(type, types, known);
    types.add(Object.class); // interfaces have its methods too
    return new Lineage(types, new TypeText(known));
  }

  private static void collect(
      Class<?> type, Set<Class<?>> types, Map<TypeVariable<?>, Type> known) {
    types.add(type);
    for (Type supertype : direct(type)) {
      Class<?> raw = raw(supertype);
      if (supertype instanceof ParameterizedType generic) {
        for (int i = 0; i < raw.getTypeParameters().length; i++) {
          known.put(raw.getTypeParameters()[i], generic.getActualTypeArguments()[i]);
        }
      }
      collect(raw, types, known);
    }
  }

  /** Superclass and interfaces as they were declared. */
  static List<Type> direct(Class<?> type) {
    List<Type> direct = new ArrayList<>(List.of(type.getGenericInterfaces()));
    if (type.getGenericSuperclass() != null) {
      direct.add(0, type.getGenericSuperclass());
    }
    return direct;
  }

  static Class<?> raw(Type type) {
    return type instanceof ParameterizedType generic
        ? (Class<?>) generic.getRawType()
        : (Class<?>) type;
  }
}
