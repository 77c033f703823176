package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command that a rejected start prints is accepted by the servers, and is sufficient. */
class PermissionAdviceIT {
  private static final Map<String, String> LOGIN =
      Map.of("monitorUser", "monitor", "monitorPassword", "secret");
  private static final Pattern ADVICE =
      Pattern.compile(
          "ACL SETUSER <user> (.+?) on every node(?:\\. Unless it has all channels \\(&\\*\\), append((?: &[\\w:*]+)+))?");

  /** The permissions that the Redis manual gives to a Sentinel. */
  private static final String SENTINEL =
      "+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info"
          + " +client|setname +client|kill +script|kill";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "allchannels " + SENTINEL,
        "resetchannels &__sentinel__:hello " + SENTINEL,
        "resetchannels " + ElectionChannels.ACL_COMMANDS
      })
  void theClientStartsAfterTheAdvisedCommand(String rules) {
    try (ElectionStage stage = new ElectionStage(2)) {
      setUser(stage, "on >secret " + rules);
      String message = catchThrowable(() -> stage.client(LOGIN)).getMessage();
      Matcher advice = ADVICE.matcher(message);
      assertThat(advice.find()).as(message).isTrue();

      boolean appends = advice.group(2) != null && !rules.startsWith("allchannels");
      setUser(stage, advice.group(1) + (appends ? advice.group(2) : ""));
      stage.awaitHealthy(stage.client(LOGIN));
    }
  }

  private static void setUser(ElectionStage stage, String rules) {
    String[] arguments = ("SETUSER monitor " + rules).split(" ");
    stage.group().nodes().forEach(node -> node.command("ACL", arguments));
  }
}
