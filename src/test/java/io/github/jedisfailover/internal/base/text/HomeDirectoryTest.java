package io.github.jedisfailover.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HomeDirectoryTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "?"})
  void aUserWithoutAHomeDirectoryNeedsAFullPath(String home) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HomeDirectory.expand("stateDirectory", "~/mon", home))
        .withMessageContaining("has no home directory");
    assertThat(HomeDirectory.expand("stateDirectory", "/a/~", home)).isEqualTo("/a/~");
  }
}
