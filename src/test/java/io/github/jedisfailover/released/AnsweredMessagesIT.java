package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.sentinel.Frame;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the recorded requests of released voters, observers and command lines to a current voter,
 * and checks that its replies have the released format.
 */
class AnsweredMessagesIT {
  /** These recordings begin while the group has its first master. */
  private static final List<String> RECORDINGS =
      List.of("before-failover", "failover", "command-line");

  private RedisServers servers;
  private LocalMonitors monitors;
  private Moved moved;

  @BeforeEach
  void start() {
    servers = RedisServers.open();
    RedisGroup group = servers.group(2);
    monitors =
        LocalMonitors.builder(servers)
            .downAfter(Duration.ofMinutes(1)) // a busy machine must not change the replies
            .settings(
                (config, voter) ->
                    config.listener(
                        ListenerConfig.builder().requirePass(Recording.PASSWORD).build()))
            .start()
            .watch(Recording.GROUP, group);
    RedisNode master = group.master();
    monitors.awaitVotes().awaitAgreement(group, master);
    List<RedisNode> replicas = group.replicas();
    moved =
        new Moved(servers)
            .to(Recording.FIRST_MASTER, master.address())
            .to(Recording.SECOND_MASTER, replicas.get(0).address())
            .to(Recording.OTHER_REPLICA, replicas.get(1).address())
            .to(Recording.VOTER, monitors.addresses().get(1));
  }

  @AfterEach
  void stop() {
    monitors.close();
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"voter", "observer", "observer-events", "jedis-failover-cli"})
  void repliesHaveTheReleasedFormat(String who) throws IOException {
    try (Talk talk = new Talk(monitors.addresses().get(0))) {
      for (String recording : RECORDINGS) {
        for (Exchange recorded : Recording.of(recording)) {
          if (recorded.who().equals(who) && !recorded.request().isEmpty()) {
            compare(talk, recorded);
          }
        }
      }
    }
  }

  /**
   * The voter replies when the switchover is complete. The second request names the original
   * master.
   */
  @Test
  void switchoverRepliesHaveTheReleasedFormat() throws IOException {
    for (Exchange recorded : Recording.of("switchover")) {
      if (recorded.asks("SENTINEL SWITCHOVER")) {
        try (Talk talk = new Talk(monitors.addresses().get(0))) {
          talk.ask("AUTH " + Recording.PASSWORD, 1);
          await(recorded.request())
              .atMost(Duration.ofSeconds(60))
              .untilAsserted(() -> compare(talk, recorded));
        }
      }
    }
  }

  private void compare(Talk talk, Exchange recorded) throws IOException {
    List<Frame> answers = talk.ask(moved.text(recorded.request()), recorded.replies().size());
    List<Frame> expected =
        recorded.replies().stream().flatMap(r -> Frame.all(Wire.reply(r)).stream()).toList();
    if (isReadByName(expected.get(0))) {
      assertThat(names(answers.get(0)))
          .as(recorded.request() + ": more fields are let be at the end only")
          .startsWith(names(expected.get(0)).toArray(String[]::new));
    } else {
      assertThat(forms(answers)).as(recorded.request()).isEqualTo(forms(expected));
    }
  }

  /** Sorts the replies, because the order in which channels are unsubscribed is unspecified. */
  private static List<String> forms(List<Frame> answers) {
    return answers.stream().map(FrameReader::line).map(Form::of).sorted().toList();
  }

  /**
   * Whether the reply describes instances or is INFO output. The release reads those fields by
   * name.
   */
  private static boolean isReadByName(Frame answer) {
    return names(answer).size() > 1;
  }

  private static List<String> names(Frame answer) {
    if (answer.items().isEmpty()) {
      return String.valueOf(answer.text()).lines().map(l -> l.replaceAll(":.*", "")).toList();
    }
    Frame first = answer.items().get(0);
    if (!first.items().isEmpty()) {
      return names(first);
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; first.text().equals("name") && i < answer.items().size(); i += 2) {
      names.add(answer.items().get(i).text());
    }
    return names;
  }
}
