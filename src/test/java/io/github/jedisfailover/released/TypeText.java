package io.github.jedisfailover.released;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.GenericDeclaration;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats types as in source code. It avoids {@code toString()}, whose output depends on the JDK.
 *
 * @param known the type arguments of generic supertypes
 */
record TypeText(Map<TypeVariable<?>, Type> known) {
  String of(Type type) {
    if (type instanceof Class<?> plain) {
      return plain.isArray() ? of(plain.getComponentType()) + "[]" : name(plain);
    }
    if (type instanceof GenericArrayType array) {
      return of(array.getGenericComponentType()) + "[]";
    }
    if (type instanceof ParameterizedType generic) {
      return of(generic.getRawType()) + "<" + all(generic.getActualTypeArguments()) + ">";
    }
    if (type instanceof WildcardType wildcard) {
      return wildcard.getLowerBounds().length > 0
          ? "? super " + all(wildcard.getLowerBounds())
          : "?" + bounds(wildcard.getUpperBounds());
    }
    return known.containsKey(type) ? of(known.get(type)) : type.getTypeName();
  }

  private static String name(Class<?> type) {
    return type.getCanonicalName().replaceFirst("^java\\.lang\\.(?=[A-Z])", "");
  }

  /** Formats the types, separated by commas. */
  String all(Type... types) {
    return Arrays.stream(types).map(this::of).collect(Collectors.joining(", "));
  }

  private String bounds(Type... upper) {
    return upper[0] == Object.class
        ? ""
        : " extends " + Arrays.stream(upper).map(this::of).collect(Collectors.joining(" & "));
  }

  /** The variables that a type or method declares; empty if it has none. */
  String variables(GenericDeclaration declaration) {
    TypeVariable<?>[] variables = declaration.getTypeParameters();
    return variables.length == 0
        ? ""
        : Arrays.stream(variables)
            .map(v -> v.getName() + bounds(v.getBounds()))
            .collect(Collectors.joining(", ", "<", ">"));
  }
}
