package io.github.jedisfailover.injected;

import static net.bytebuddy.matcher.ElementMatchers.isAbstract;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.not;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Collection;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/**
 * Reloads the whole class path, and inserts a call to {@link Fault#at} at the start of the given
 * methods.
 */
final class WeavingLoader extends URLClassLoader {
  private final Collection<String> points;

  /**
   * @param points the methods to instrument, in the form {@code a.package.Type.method}
   */
  WeavingLoader(Collection<String> points) {
    super(classPath(), getPlatformClassLoader());
    this.points = points;
  }

  private static URL[] classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(WeavingLoader::url)
        .toArray(URL[]::new);
  }

  private static URL url(String path) {
    try {
      return new File(path).toURI().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(path, e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String[] methods =
        points.stream()
            .filter(p -> p.startsWith(name + ".") && p.lastIndexOf('.') == name.length())
            .map(p -> p.substring(name.length() + 1))
            .toArray(String[]::new);
    if (methods.length == 0) {
      return super.findClass(name);
    }
    byte[] woven = weave(name, methods);
    return defineClass(name, woven, 0, woven.length);
  }

  private byte[] weave(String name, String... methods) {
    ClassFileLocator files = ClassFileLocator.ForClassLoader.of(this);
    TypeDescription type = TypePool.Default.of(files).describe(name).resolve();
    var visited = new ByteBuddy().redefine(type, files);
    for (String method : methods) {
      visited = visited.visit(Advice.to(Point.class).on(named(method).and(not(isAbstract()))));
    }
    return visited.make().getBytes();
  }

  /** The advice that is inlined into the instrumented methods. */
  static final class Point {
    private Point() {}

    @Advice.OnMethodEnter
    static void enter(@Advice.Origin("#t.#m") String point) {
      Fault.at(point);
    }
  }
}
