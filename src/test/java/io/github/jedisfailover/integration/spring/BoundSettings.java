package io.github.jedisfailover.integration.spring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

/** Binds a configuration file as Spring Boot does, without starting an application. */
public final class BoundSettings {
  private static final List<PropertySourceLoader> LOADERS =
      List.of(new YamlPropertySourceLoader(), new PropertiesPropertySourceLoader());

  private BoundSettings() {}

  /**
   * @param extension the extension of the file name
   * @return all of the library's settings in the text, under the library's names
   * @throws IllegalStateException if a setting in the text was not bound
   */
  public static Map<String, Object> of(String text, String extension) throws IOException {
    PropertySourceLoader loader =
        LOADERS.stream()
            .filter(l -> List.of(l.getFileExtensions()).contains(extension))
            .findFirst()
            .orElseThrow();
    StandardEnvironment environment = new StandardEnvironment();
    Set<String> written = new TreeSet<>();
    for (PropertySource<?> source :
        loader.load("page", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))) {
      environment.getPropertySources().addLast(source);
      Arrays.stream(((EnumerablePropertySource<?>) source).getPropertyNames())
          .filter(name -> name.startsWith(JedisFailoverProperties.PREFIX))
          .map(name -> name.replaceAll("\\[\\d+]$", "")) // A list counts as one setting.
          .forEach(written::add);
    }
    Map<String, Object> bound = new JedisFailoverProperties(Binder.get(environment)).values().all();
    CompatibilitySetting.in(Binder.get(environment)); // It is checked, but is no client setting.
    written.remove(CompatibilitySetting.PROPERTY);
    if (bound.size() != written.size()) {
      throw new IllegalStateException(written + " are written, bound are " + bound);
    }
    return JedisFailoverProperties.of(environment).values().all(); // This also expands a URI.
  }
}
