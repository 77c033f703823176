package io.github.jedisfailover.internal.monitor.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCodecTest {
  private static final NodeAddress ADDRESS = new NodeAddress("::1", 7001);
  private static final GroupRecord RECORD =
      new GroupRecord(
          "m",
          "id",
          false,
          Map.of(
              ADDRESS,
              new Member("r", Role.REPLICA, true),
              new NodeAddress("old", 7002),
              new Member("f", Role.FORMER, false),
              new NodeAddress("10.0.0.1", 7000),
              new Member("e", Role.RESTARTED, false)));

  private static CoreView.Master group(GroupRecord record) {
    return new CoreView.Master(
        null, null, null, true, record, null, null, 7, null, List.of(), List.of(), null, List.of(),
        null, "", false, false, Set.of());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void decodesWhatItEncodes(boolean votes) {
    for (GroupRecord record : List.of(RECORD, GroupRecord.NONE)) {
      assertThat(RecordCodec.decode(RecordCodec.encode(group(record), votes)))
          .isEqualTo(new RecordReply(7, record, votes));
    }
  }

  /** Release 0.10.0 sends {@code foreign} and {@code lacking}. */
  @Test
  void skipsUnknownLabels() {
    assertThat(
            RecordCodec.decode(
                List.of("a", "foreign", "m", "elected", "b", "lacking", "c", "promoted")))
        .isEqualTo(
            new RecordReply(
                RecordReply.UNKNOWN_EPOCH, new GroupRecord("m", "", true, Map.of()), true));
    assertThat(RecordCodec.decode(List.of())).isEqualTo(RecordReply.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x|later",
        "two words|elected",
        "''|elected",
        "-5|epoch",
        "99999999999999999999|epoch",
        "r,h|replica",
        ",h,1|replica",
        "r,,1|replica",
        "r,h,70000|replica",
        "r,h,1,2|former"
      })
  void skipsAPairThatItCannotRead(String value, String word) {
    assertThat(RecordCodec.decode(List.of(value, word, "unpaired"))).isEqualTo(RecordReply.NONE);
  }

  @Test
  void limitsTheNumberOfMembers() {
    List<String> words = new ArrayList<>();
    for (int port = 1; port <= 2_000; port++) {
      words.addAll(List.of("r" + port + ",h," + port, "replica"));
    }
    assertThat(RecordCodec.decode(words).record().members()).hasSize(1_000);
  }
}
