package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadPropertiesTest {
  @Test
  void javaCodeMustLookTheNameUp() {
    String source =
        """
        static final String KEY = "constant";
        static final String UNUSED = "unused";
        // Integer.getInteger("comment")
        /** Long.getLong("javadoc") */
        String url = "http://host", text = System.getProperty("text", "default");
        int rounds = Integer.getInteger(
            "wrapped", 2) + Long.getLong(KEY) + Long.getLong("prefix." + name);
        @EnabledIfSystemProperty(named = "condition", matches = "true")
        List<String> options = List.of("-Dpassed=1", map.getProperty("other"));
        """;

    assertThat(ReadProperties.inJava(source))
        .containsOnly("constant", "text", "wrapped", "condition");
  }

  @Test
  void aClassMayPassTheNameToItsOwnLookup() {
    String source =
        """
        List<String> printed = List.of("listed");
        String count = read(System.getProperties(), "passed");
        String read(Properties all, String name) { return all.getProperty(name); }
        """;

    assertThat(ReadProperties.inJava(source)).containsOnly("passed");
  }

  @Test
  void thePomMustReferToTheName() {
    String pom =
        """
        <properties><defined>1</defined></properties>
        <!-- ${comment} -->
        <argLine>${referred}</argLine>
        <source>options.getProperty("script", "")</source>
        <activation><property><name>!activation</name></property></activation>
        """;

    assertThat(ReadProperties.inPom(pom)).containsOnly("referred", "script", "activation");
  }
}
