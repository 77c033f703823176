package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** Asks Jedis itself which commands of a {@code Jedis} object are read by the protocol. */
class Resp3PairRepliesTest {
  private static final CommandObjects RESP2 = new CommandObjects(RedisProtocol.RESP2);
  private static final CommandObjects RESP3 = new CommandObjects(RedisProtocol.RESP3);

  @Test
  void theyAreAllThatTheProtocolChanges() {
    Set<String> ofJedis =
        Arrays.stream(Jedis.class.getMethods())
            .map(Resp3PairRepliesTest::signature)
            .collect(Collectors.toSet());
    int asked = 0;
    Set<String> differ = new TreeSet<>();
    for (Method method : CommandObjects.class.getMethods()) {
      Object[] arguments = arguments(method);
      if (!ofJedis.contains(signature(method)) || arguments == null) {
        continue;
      }
      CommandObject<?> two = made(RESP2, method, arguments);
      CommandObject<?> three = made(RESP3, method, arguments);
      if (two != null && three != null) {
        asked++;
        boolean differs = two.getBuilder() != three.getBuilder();
        assertThat(Resp3PairReplies.of(two) != two).as(method.toString()).isEqualTo(differs);
        if (differs) {
          differ.add(method.getName());
        }
      }
    }
    assertThat(asked).isGreaterThan(500);
    assertThat(differ).contains("hrandfieldWithValues", "zpopmin", "zrangeWithScores");
  }

  private static String signature(Method method) {
    return method.getName() + Arrays.toString(method.getParameterTypes());
  }

  /** {@code null} if it refuses these arguments, or makes something else. */
  private static CommandObject<?> made(CommandObjects from, Method method, Object[] arguments) {
    try {
      return method.invoke(from, arguments) instanceof CommandObject<?> made ? made : null;
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  /** {@code null} if there is no simple one. */
  @SuppressWarnings("PMD.ReturnEmptyCollectionRatherThanNull") // none is one too
  private static Object[] arguments(Method method) {
    Object[] all = new Object[method.getParameterCount()];
    for (int i = 0; i < all.length; i++) {
      all[i] = any(method.getParameterTypes()[i]);
      if (all[i] == null) {
        return null;
      }
    }
    return all;
  }

  private static Object any(Class<?> type) {
    if (type.isArray()) {
      Object array = Array.newInstance(type.getComponentType(), 2);
      Object element = any(type.getComponentType());
      if (element != null) {
        Array.set(array, 0, element);
        Array.set(array, 1, element);
      }
      return array;
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0];
    }
    Map<Class<?>, Object> simple = new HashMap<>();
    simple.put(String.class, "1");
    simple.put(byte.class, (byte) '1');
    simple.put(int.class, 1);
    simple.put(long.class, 1L);
    simple.put(double.class, 1.0);
    simple.put(boolean.class, true);
    simple.put(List.class, List.of());
    simple.put(Map.class, Map.of());
    try {
      return simple.containsKey(type)
          ? simple.get(type)
          : type.getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException | LinkageError e) {
      return null;
    }
  }
}
