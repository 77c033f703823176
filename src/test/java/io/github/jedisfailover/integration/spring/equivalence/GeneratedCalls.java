package io.github.jedisfailover.integration.spring.equivalence;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.util.ReflectionUtils;

/**
 * Derives calls from every method of a family of operations, so that the comparison also covers the
 * methods that a later Spring Data adds.
 */
final class GeneratedCalls {
  /** These methods of the template send no command, or change the server or the connection. */
  private static final String NOT_COMMANDS =
      "bound.*|opsFor.*|execute.*|get.*(Serializer|Operations|HashMapper)|deserializeRecord|map|expiration"
          + "|multi|exec|discard|watch|unwatch|killClient|replicaOf.*|getClientList|randomKey";

  private GeneratedCalls() {}

  /**
   * Each method is called on a key of its type, on a missing key and on a key of another type. On
   * the first, each parameter also takes its other sample values.
   *
   * @param family the word after {@code opsFor}, or {@code Key} for the template's own methods
   */
  static List<TemplateCall> of(String family) {
    Method getter = ReflectionUtils.findMethod(RedisOperations.class, "opsFor" + family);
    Class<?> type = getter == null ? RedisOperations.class : getter.getReturnType();
    String key = getter == null ? "list" : family.toLowerCase(Locale.ROOT);
    List<TemplateCall> calls = new ArrayList<>();
    for (Method method : commands(type)) {
      boolean random =
          method.getName().matches(".*[rR]andom.*") || (key + method.getName()).equals("setpop");
      String wrong = key.matches("value|hyperloglog") ? "list" : "value";
      for (String subject : List.of(random ? key + "1" : key, "none", wrong)) {
        List<List<Object>> samples = new SampleArguments(key, subject, method).all();
        for (List<Object> arguments : variants(samples, subject.startsWith(key))) {
          calls.add(
              call(family + "." + signature(method) + " on " + subject, getter, method, arguments));
        }
      }
    }
    return calls;
  }

  private static List<Method> commands(Class<?> type) {
    return Stream.of(type.getMethods())
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> !method.getName().matches(NOT_COMMANDS))
        .sorted(Comparator.comparing(Method::toString))
        .toList();
  }

  private static String signature(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(",", method.getName() + "(", ")"));
  }

  private static List<List<Object>> variants(List<List<Object>> samples, boolean all) {
    List<Object> first = samples.stream().map(values -> values.get(0)).toList();
    List<List<Object>> variants = new ArrayList<>(List.of(first));
    IntStream.range(0, all ? samples.size() : 0)
        .forEach(
            position ->
                samples.get(position).stream()
                    .skip(1)
                    .forEach(
                        value -> {
                          List<Object> changed = new ArrayList<>(first);
                          changed.set(position, value);
                          variants.add(changed);
                        }));
    return variants;
  }

  private static TemplateCall call(String name, Method getter, Method method, List<Object> values) {
    return new TemplateCall(
        name + " with " + Outcome.text(values),
        template ->
            ReflectionUtils.invokeMethod(
                method,
                getter == null ? template : ReflectionUtils.invokeMethod(getter, template),
                values.toArray()));
  }
}
