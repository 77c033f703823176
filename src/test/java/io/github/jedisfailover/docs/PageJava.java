package io.github.jedisfailover.docs;

import io.github.jedisfailover.docs.PageCommands.Block;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles the documentation's Java blocks unchanged. A block without imports gets those that an
 * IDE would add. A block that is not a complete class is wrapped in one.
 *
 * @param classes the directory of the compiled classes
 * @param errors the compiler errors of each block that does not compile
 */
record PageJava(Path classes, Map<Block, String> errors) {
  private static final Pattern WHOLE =
      Pattern.compile("(?m)^(?:public |final |abstract )*(?:class|interface|record|enum) (\\w+)");
  private static final Pattern MEMBERS = Pattern.compile("^\\n*(?:@|static |private |public )");
  private static final Pattern OWN_IMPORTS = Pattern.compile("\\A(?:import .*\n)+");
  private static final String SNIPPET = "Snippet";

  /** The imports are on one line, so that the compiler's line numbers map to those of the page. */
  private static final String IMPORTS =
      List.of(
              "io.github.jedisfailover.*",
              "io.github.jedisfailover.config.*",
              "io.github.jedisfailover.event.*",
              "io.github.jedisfailover.exceptions.*",
              "io.github.jedisfailover.integration.micrometer.*",
              "io.github.jedisfailover.integration.opentelemetry.*",
              "io.github.jedisfailover.integration.spring.*",
              "io.github.jedisfailover.testing.*",
              "io.github.jedisfailover.testing.containers.*",
              "io.github.jedisfailover.testing.junit.*",
              "io.github.jedisfailover.topology.NodeAddress",
              "java.nio.file.*",
              "java.time.*",
              "java.util.*",
              "org.junit.jupiter.api.extension.*",
              "org.springframework.beans.factory.annotation.Qualifier",
              "org.springframework.boot.test.context.*",
              "org.springframework.boot.testcontainers.service.connection.*",
              "org.springframework.context.annotation.*",
              "org.springframework.data.redis.cache.RedisCacheManager",
              "org.springframework.data.redis.connection.RedisConnectionFactory",
              "org.springframework.data.redis.core.StringRedisTemplate",
              "org.springframework.test.context.*",
              "redis.clients.jedis.*",
              "redis.clients.jedis.csc.CacheConfig",
              "redis.clients.jedis.util.*",
              "static java.time.Duration.*",
              "static org.springframework.util.StringUtils.*")
          .stream()
          .map(name -> "import " + name + "; ")
          .collect(Collectors.joining());

  /**
   * Compiles all blocks in one compiler run.
   *
   * @param directory the directory for sources and classes
   */
  static PageJava compile(List<Block> blocks, Path directory) throws IOException {
    Map<Path, Block> sources = new LinkedHashMap<>();
    for (Block block : blocks) {
      Path source = directory.resolve(packageOf(block)).resolve(className(block) + ".java");
      Files.createDirectories(source.getParent());
      sources.put(Files.writeString(source, source(block, "")), block);
    }
    return new PageJava(directory, compile(sources, directory));
  }

  /**
   * Compiles a program that runs the block and then further statements.
   *
   * @param after the statements to append, which may use the block's variables
   * @return the name of the main class
   */
  static String program(Block block, String after, Path directory) throws IOException {
    Path source = directory.resolve(packageOf(block)).resolve(SNIPPET + ".java");
    Files.createDirectories(source.getParent());
    Files.writeString(source, source(block, after));
    Map<Block, String> errors = compile(Map.of(source, block), directory);
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(errors.toString());
    }
    return classOf(block);
  }

  private static Map<Block, String> compile(Map<Path, Block> sources, Path classes)
      throws IOException {

    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> said = new DiagnosticCollector<>();
    String classPath = System.getProperty("java.class.path") + File.pathSeparator + classes;
    List<String> options = List.of("-proc:none", "-cp", classPath, "-d", classes.toString());
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(said, Locale.ROOT, StandardCharsets.UTF_8)) {
      compiler
          .getTask(
              null, files, said, options, null, files.getJavaFileObjectsFromPaths(sources.keySet()))
          .call();
    }
    Map<Block, String> errors = new LinkedHashMap<>();
    for (Diagnostic<? extends JavaFileObject> one : said.getDiagnostics()) {
      if (one.getKind() == Diagnostic.Kind.ERROR) {
        Block block = sources.get(Path.of(one.getSource().toUri()));
        long line = block.line() + one.getLineNumber() - 2;
        errors.merge(
            block, "line " + line + ": " + one.getMessage(Locale.ROOT), (a, b) -> a + "\n" + b);
      }
    }
    return errors;
  }

  /** Each block has its own package, because two pages may use the same class name. */
  private static String packageOf(Block block) {
    return block.page().toString().replaceAll("\\W", "_") + "_" + block.line();
  }

  /** Returns the fully qualified name of the block's class. */
  static String classOf(Block block) {
    return packageOf(block) + "." + className(block);
  }

  private static String className(Block block) {
    Matcher whole = WHOLE.matcher(block.text());
    return whole.find() ? whole.group(1) : SNIPPET;
  }

  private static String source(Block block, String after) {
    String text = block.text();
    String begin = "package " + packageOf(block) + "; ";
    if (WHOLE.matcher(text).find()) {
      return begin + (text.startsWith("import ") ? "" : IMPORTS) + "\n" + text;
    }
    Matcher own = OWN_IMPORTS.matcher(text);
    begin += own.find() ? own.group() : IMPORTS;
    text = own.replaceFirst("");
    begin += "class " + SNIPPET + " extends " + Given.class.getName() + " { ";
    if (MEMBERS.matcher(text).find()) {
      return begin + "\n" + text + "\n}\n";
    }
    String end = text.strip().endsWith(";") || text.strip().endsWith("}") ? "" : ";";
    return begin
        + "public static void main(String[] arguments) throws Exception { new "
        + SNIPPET
        + "().run(); } void run() throws Exception {\n"
        + text
        + end
        + "\n"
        + after
        + "\n}}\n";
  }
}
