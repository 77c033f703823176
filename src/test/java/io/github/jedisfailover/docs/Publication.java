package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/** The files of one version, in the build's directory or in a Maven repository. */
record Publication(Path directory, String version) {
  private static final Pattern PROPERTY = Pattern.compile("\\$\\{(.+?)}");

  /** The dependencies that Maven passes on to an application. */
  private static final String TRANSITIVE =
      "/*/*[name()='dependencies']/*[not(*[name()='optional']='true')"
          + " and not(*[name()='scope'][.='test' or .='provided'])]";

  Path file(String end) {
    return directory.resolve("jedis-failover-" + version + end);
  }

  /** Maps the POM's transitive dependencies, as {@code group:artifact}, to their versions. */
  Map<String, String> mavenDependencies() {
    Map<String, String> dependencies = new LinkedHashMap<>();
    int count = Integer.parseInt(inPom("count(" + TRANSITIVE + ")"));
    for (int i = 1; i <= count; i++) {
      String child = TRANSITIVE + "[" + i + "]/*[name()='%s']";
      assertThat(inPom(child.formatted("exclusions"))).as("Gradle would not get these").isEmpty();
      dependencies.put(
          inPom(child.formatted("groupId")) + ":" + inPom(child.formatted("artifactId")),
          PROPERTY
              .matcher(inPom(child.formatted("version")))
              .replaceAll(m -> property(m.group(1))));
    }
    return dependencies;
  }

  private JsonObject variant(String name) throws IOException {
    return objects(module(), "variants").stream()
        .filter(v -> v.get("name").getAsString().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Maps a variant's dependencies or constraints, as {@code group:module}, to their versions. */
  Map<String, Map<String, String>> gradleVersions(String variant, String list) throws IOException {
    Map<String, Map<String, String>> versions = new LinkedHashMap<>();
    for (JsonObject entry : objects(variant(variant), list)) {
      Map<String, String> terms = new LinkedHashMap<>();
      entry.getAsJsonObject("version").asMap().forEach((k, v) -> terms.put(k, v.getAsString()));
      versions.put(
          entry.get("group").getAsString() + ":" + entry.get("module").getAsString(), terms);
    }
    return versions;
  }

  /** Checks that the POM and the Gradle metadata name this version and its files. */
  void assertDescribed() throws IOException {
    assertThat(inPom("/*/*[name()='version']")).isEqualTo(version);
    assertThat(inPom("count(/*/comment()[contains(., 'published-with-gradle-metadata')])"))
        .isEqualTo("1");
    assertThat(file(".pom")).content().contains("do_not_remove: published-with-gradle-metadata");
    assertThat(file(".module")).content().doesNotContain("${");

    JsonObject component = module().getAsJsonObject("component");
    assertThat(component.get("version").getAsString()).isEqualTo(version);
    assertThat(component.getAsJsonObject("attributes").get("org.gradle.status").getAsString())
        .isEqualTo(version.endsWith("-SNAPSHOT") ? "integration" : "release");
    assertFile("compile", ".jar");
    assertFile("runtime", ".jar");
    assertFile("sources", "-sources.jar");
    assertFile("javadoc", "-javadoc.jar");
  }

  private void assertFile(String variant, String end) throws IOException {
    assertThat(objects(variant(variant), "files"))
        .extracting(f -> f.get("url").getAsString())
        .containsExactly(file(end).getFileName().toString());
  }

  private JsonObject module() throws IOException {
    return JsonParser.parseString(Files.readString(file(".module"))).getAsJsonObject();
  }

  private static List<JsonObject> objects(JsonObject parent, String name) {
    List<JsonObject> objects = new ArrayList<>();
    for (JsonElement element : parent.getAsJsonArray(name)) {
      objects.add(element.getAsJsonObject());
    }
    return objects;
  }

  private String property(String name) {
    return inPom("/*/*[name()='properties']/*[name()='" + name + "']");
  }

  private String inPom(String path) {
    try {
      return XPathFactory.newDefaultInstance()
          .newXPath()
          .evaluate(path, new InputSource(file(".pom").toUri().toString()));
    } catch (XPathExpressionException e) {
      throw new IllegalStateException("cannot read " + path + " in " + file(".pom"), e);
    }
  }
}
