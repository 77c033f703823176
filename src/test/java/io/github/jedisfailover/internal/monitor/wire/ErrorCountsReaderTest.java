package io.github.jedisfailover.internal.monitor.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a monitor reads the command statistics, and what it takes from them. */
class ErrorCountsReaderTest {
  private static final String STATISTICS =
      """
      total_error_replies:12
      unexpected_error_replies:2
      cmdstat_BF.ADD:calls=5,usec=1,usec_per_call=0.2,rejected_calls=1,failed_calls=2
      cmdstat_eval:calls=1,usec=1,usec_per_call=1,rejected_calls=0,failed_calls=1
      cmdstat_evalsha:calls=1,usec=1,usec_per_call=1,rejected_calls=0,failed_calls=1
      cmdstat_exec:calls=2,usec=1,usec_per_call=1,rejected_calls=0,failed_calls=2
      cmdstat_slaveof:calls=1,usec=1,usec_per_call=1,rejected_calls=1,failed_calls=1
      cmdstat_config|get:calls=1,usec=1,usec_per_call=1,rejected_calls=2,failed_calls=1
      """;

  private final ErrorCountsReader reader = new ErrorCountsReader();
  private final List<String> queries = new ArrayList<>();

  private static InfoReport info(String version, String module, long errors) {
    return InfoParser.parse(
        "redis_version:%s\ntotal_error_replies:%d\nunexpected_error_replies:%d\nmodule:name=%s,ver=1\n"
            .formatted(version, errors, errors, module));
  }

  private InfoReport read(InfoReport info) {
    return reader.addTo(
        info,
        sections -> {
          queries.add(String.join(" ", sections));
          return STATISTICS;
        });
  }

  @Test
  void onlyANewErrorOfAServerThatCanReplicateFailuresCostsAQuery() {
    read(info("8.0.0", "vectorset", 1));
    read(info("8.0.0", "bf", 0));
    assertThat(queries).isEmpty();
    read(info("8.0.0", "bf", 1));
    assertThat(read(info("8.0.0", "bf", 1)).signs().errors())
        .isEqualTo(new ErrorCounts(2, 6, Map.of("bf.add", 2L, ErrorCounts.SCRIPTS, 2L)));
    read(info("6.2.6", "lua", 2));
    assertThat(queries).containsExactly("stats commandstats", "all");
  }

  @Test
  void aRejectedQueryExplainsNothing() {
    InfoReport info = reader.addTo(info("8.0.0", "bf", 1), sections -> "");
    assertThat(info.signs().errors()).isEqualTo(ErrorCounts.unexplained(1));
  }
}
