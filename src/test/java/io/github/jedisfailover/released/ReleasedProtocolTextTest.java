package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.Problem;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.context.AbsenceCause;
import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Monitors, ports, clients and the command line still use the texts that releases compare. */
class ReleasedProtocolTextTest {
  private final Facts facts = new Facts();

  @Test
  void textsAreKept() throws IllegalAccessException {
    addConstants("text", ProtocolText.class);
    add("connection name", LinkConfig.clientName("0123456789abcdef", "PURPOSE"));
    add("connection name", LeaderConnection.NAME);

    addConstants("field", ReadinessFields.class);
    add("remarks", ReadinessFields.join(List.of("FIRST", "SECOND")));
    add("remark", Readiness.PAUSED);
    add("remark", AbsenceCause.NO_SPARE_NODE);
    add("remark", SettleAdvice.COMMAND);
    add("remark", Problem.Kind.STREAM_READER.about("NODE"));
    for (Problem.Kind kind : Problem.Kind.values()) {
      if (kind != Problem.Kind.OTHER) {
        add("remark", kind.phrase);
      }
    }

    add("field", AvoidReason.FIELD);
    for (AvoidReason reason : AvoidReason.values()) {
      add("verdict", reason.word());
    }

    for (ServerError error : List.of(ServerError.INPROG, ServerError.NOQUORUM)) {
      assertThat(ServerError.of(error + " and a reason")).isEqualTo(error);
      add("error code", error.name());
    }
    ReleasedList.of("protocol-text").check(facts);
  }

  /** A second spelling could be reworded without a change of the list. */
  @Test
  void eachSentenceIsSpelledOnce() throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.add(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
      }
    }
    for (String sentence :
        List.of(
            ProtocolText.COPIES_UNREPORTED,
            ProtocolText.SENTINEL_PORT,
            ProtocolText.NO_SUCH_MASTER_PREFIX,
            Readiness.PAUSED,
            AbsenceCause.NO_SPARE_NODE)) {
      assertThat(sources.stream().filter(source -> source.contains('"' + sentence)).count())
          .as("files that spell '%s'", sentence)
          .isOne();
    }
  }

  private void addConstants(String kind, Class<?> type) throws IllegalAccessException {
    for (Field constant : type.getFields()) {
      add(kind, (String) constant.get(null));
    }
  }

  /** The quotes preserve spaces at the ends. */
  private void add(String kind, String text) {
    facts.add(kind + " \"" + text + "\"");
  }
}
