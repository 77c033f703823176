package io.github.jedisfailover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What GraalVM's native images are told of names that only exist as texts. */
@Tag("slow")
class NativeImageMetadataTest {
  private static final String HA = "io.github.jedisfailover";
  private static final Path FILE =
      Path.of(
          "src/main/resources/META-INF/native-image",
          HA,
          "jedis-failover",
          "reachability-metadata.json");

  /** They need not be told: not in the jar, or done by Spring's own preparation. */
  private static final Set<String> ELSEWHERE =
      Set.of("internal.program.sentinel", "internal.program.cli", "integration.spring");

  /** No image has the agent's class, and that is what the question is for. */
  private static final String AGENT = HA + ".internal.base.jedis.AgentCheck";

  private static final String LOOKS_UP =
      "java\\.lang\\.Class\\.(forName|getResource.*|get(Declared)?(Method|Constructor|Field)s?)"
          + "|java\\.lang\\.ClassLoader\\.(loadClass|getResource.*)"
          + "|java\\.lang\\.reflect\\.Proxy\\.newProxyInstance"
          + "|java\\.io\\.ObjectInputStream\\..*"
          + "|javax\\.management\\.MBeanServer\\.registerMBean";

  private static Stream<JsonObject> entries(String kind) throws IOException {
    JsonObject all = JsonParser.parseString(Files.readString(FILE)).getAsJsonObject();
    return StreamSupport.stream(all.getAsJsonArray(kind).spliterator(), false)
        .map(JsonElement::getAsJsonObject);
  }

  private static String condition(JsonObject entry) {
    return entry.getAsJsonObject("condition").get("typeReached").getAsString();
  }

  @Test
  void everyNameExists() throws Exception {
    ClassLoader loader = getClass().getClassLoader();
    for (JsonObject entry : entries("reflection").toList()) {
      Class<?> type = Class.forName(entry.get("type").getAsString(), false, loader);
      if (entry.has("methods")) {
        for (JsonElement element : entry.getAsJsonArray("methods")) {
          String name = element.getAsJsonObject().get("name").getAsString();
          assertThat(element.getAsJsonObject().getAsJsonArray("parameterTypes")).isEmpty();
          Object found =
              name.equals("<init>") ? type.getConstructor() : type.getDeclaredMethod(name);
          assertThat(found).isNotNull();
        }
      }
    }
    for (JsonObject entry : Stream.concat(entries("reflection"), entries("resources")).toList()) {
      assertThat(Class.forName(condition(entry), false, loader)).isNotNull();
    }
    assertThat(entries("resources").map(e -> e.get("glob").getAsString()))
        .filteredOn(name -> !name.contains(HA)) // made with the jar
        .allSatisfy(name -> assertThat(loader.getResource(name)).as(name).isNotNull());
  }

  @Test
  void whoLooksUpByNameIsListed() throws IOException {
    Set<String> listed =
        Stream.concat(entries("reflection"), entries("resources"))
            .map(NativeImageMetadataTest::condition)
            .filter(name -> name.startsWith(HA))
            .collect(Collectors.toSet());
    Set<String> found =
        ArchitectureTest.OURS.stream()
            .filter(c -> ELSEWHERE.stream().noneMatch(p -> c.getName().startsWith(HA + "." + p)))
            .flatMap(c -> c.getMethodCallsFromSelf().stream())
            .filter(c -> (c.getTargetOwner().getName() + "." + c.getName()).matches(LOOKS_UP))
            .map(JavaMethodCall::getOriginOwner)
            .map(c -> c.getName())
            .filter(name -> !name.equals(AGENT))
            .collect(Collectors.toSet());
    assertThat(found).isEqualTo(listed);
  }
}
