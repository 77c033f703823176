package io.github.jedisfailover.testsupport;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Runs code inside the static initializer of a new class. */
public final class StaticInitializer extends ClassLoader implements Consumer<Runnable> {
  private static final String NAME = StaticInitializer.class.getName() + "$Template";

  private final Consumer<Runnable> body;

  private StaticInitializer(Consumer<Runnable> body) {
    super(StaticInitializer.class.getClassLoader());
    this.body = body;
  }

  /** The body gets an action that blocks all other threads until the initializer has ended. */
  public static void run(Consumer<Runnable> body) {
    StaticInitializer loader = new StaticInitializer(body);
    try (InputStream in = loader.getResourceAsStream(NAME.replace('.', '/') + ".class")) {
      byte[] code = in.readAllBytes();
      loader.defineClass(NAME, code, 0, code.length);
      Class.forName(NAME, true, loader);
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void accept(Runnable needsClass) {
    body.accept(needsClass);
  }

  /** Each loader defines its own copy. */
  static final class Template {
    static {
      // Like an application's callback, the lambda is a static method of this class.
      ((StaticInitializer) Template.class.getClassLoader()).accept(() -> {});
    }

    private Template() {}
  }
}
