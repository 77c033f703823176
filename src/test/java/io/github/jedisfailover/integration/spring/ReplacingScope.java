package io.github.jedisfailover.integration.spring;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.Scope;

/** A scope whose beans a test can replace. {@link RefreshIT} uses Spring Cloud's own scope. */
final class ReplacingScope implements Scope {
  static final String NAME = "replacing";

  private final Map<String, Object> beans = new ConcurrentHashMap<>();
  private final Map<String, Runnable> callbacks = new ConcurrentHashMap<>();

  void replace() {
    List<Runnable> ending = List.copyOf(callbacks.values());
    callbacks.clear();
    beans.clear();
    ending.forEach(Runnable::run);
  }

  @Override
  public synchronized Object get(String name, ObjectFactory<?> factory) {
    Object bean = beans.get(name);
    if (bean == null) {
      bean = factory.getObject(); // This may create another bean of the scope.
      beans.put(name, bean);
    }
    return bean;
  }

  @Override
  public Object remove(String name) {
    return beans.remove(name);
  }

  @Override
  public void registerDestructionCallback(String name, Runnable callback) {
    callbacks.put(name, callback);
  }
}
