package io.github.jedisfailover.released;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Formats members for the API list as {@code #name(parameters): result}.
 *
 * @param text formats types with the variables of the owning type resolved
 */
record Signature(TypeText text) {
  String of(Field field) {
    return "#"
        + field.getName()
        + ": "
        + fixed(field.getModifiers())
        + text.of(field.getGenericType());
  }

  /** Returns the name and the parameters, which identify a method. */
  String call(Method method) {
    return "#" + method.getName() + parameters(method, method.isVarArgs());
  }

  String of(Method method) {
    return call(method) + result(method);
  }

  /** Returns the signature with an array instead of varargs, which callers may also use. */
  String withArray(Method method) {
    return "#" + method.getName() + parameters(method, false) + result(method);
  }

  private String result(Method method) {
    String variables = text.variables(method);
    return ": "
        + fixed(method.getModifiers())
        + (variables.isEmpty() ? "" : variables + " ")
        + text.of(method.getGenericReturnType())
        + exceptions(method);
  }

  /**
   * @param name {@code new} for callers, {@code super} for subclasses
   */
  String of(String name, Constructor<?> constructor) {
    return "#" + name + parameters(constructor, constructor.isVarArgs()) + exceptions(constructor);
  }

  private static String fixed(int modifiers) {
    return Modifier.isStatic(modifiers) ? "static " : "";
  }

  private String parameters(Executable member, boolean anyNumber) {
    Type[] types = member.getGenericParameterTypes();
    String all = text.all(types);
    return "(" + (anyNumber ? all.substring(0, all.length() - "[]".length()) + "..." : all) + ")";
  }

  /** Lists the checked exceptions. */
  private String exceptions(Executable member) {
    String checked =
        Arrays.stream(member.getGenericExceptionTypes())
            .filter(e -> !(e instanceof Class<?> c && isUnchecked(c)))
            .map(text::of)
            .sorted()
            .collect(Collectors.joining(", "));
    return checked.isEmpty() ? "" : " throws " + checked;
  }

  private static boolean isUnchecked(Class<?> exception) {
    return RuntimeException.class.isAssignableFrom(exception)
        || Error.class.isAssignableFrom(exception);
  }
}
