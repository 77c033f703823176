package io.github.jedisfailover.internal.program.cli.init;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Fills in a resource. {@code {{name}}} stands for a value, and a line that begins with {@code
 * {{?name}}} is kept only if there is such a value. Values are not expanded again.
 */
@NullMarked
final class Template {
  private static final Pattern CONDITION = Pattern.compile("(?m)^\\{\\{\\?(\\w+)}}(.*\n)");
  private static final Pattern VALUE = Pattern.compile("\\{\\{(\\w+)}}");

  private Template() {}

  static String render(String name, Map<String, String> values) {
    String text =
        CONDITION.matcher(read(name)).replaceAll(m -> values.containsKey(m.group(1)) ? "$2" : "");
    return VALUE
        .matcher(text)
        .replaceAll(
            m ->
                Matcher.quoteReplacement(
                    Objects.requireNonNull(values.get(m.group(1)), m.group())));
  }

  /** A checkout on Windows can have CRLF, which the hosts' shell would not accept. */
  private static String read(String name) {
    try (InputStream in = Objects.requireNonNull(Template.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
