package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.connection.LinkOutlet;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Login;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests queries that only this library's monitors support. */
class PeerLinkTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          this version ~ *4|$1|m|$7|elected|$1|3|$5|epoch ~ m ~ 3
          the previous release ~ *4|$1|m|$7|elected|$1|r|$7|foreign ~ m ~ -1
          a later version ~ *2|$1|r|$5|other ~ '' ~ -1
          a Redis Sentinel ~ -ERR unknown subcommand 'DOUBTS'. Try SENTINEL HELP. ~ '' ~ -1
          something else ~ :1 ~ '' ~ -1
          """)
  void readsAPeersRecordAndToleratesUnknownReplies(
      String who, String answer, String accepted, long epoch) {
    List<CoreInput> inputs = new CopyOnWriteArrayList<>();
    Map<String, String> answers = Map.of("PING", "+PONG", "SENTINEL", answer.replace("|", "\r\n"));
    LinkOutlet plain = new LinkOutlet(Optional.empty(), Optional.empty());
    LinkAccess access =
        LinkAccess.ofSentinel(() -> new Login("", ""), RenamedCommands.PLAIN, plain);
    DaemonThreads threads = new DaemonThreads("peer");
    try (FarEnd far = new FarEnd(answers)) {
      Target.Peer peer = new Target.Peer(far.address());
      LinkTiming timing = LinkTiming.forPeer(1_000);
      try (Link link = PeerLink.open(threads, "c".repeat(40), peer, access, timing, inputs::add)) {
        await().until(() -> inputs.contains(new CoreInput.LinkUp(peer)));
        link.offer(new CoreAction.AskDoubts(peer, "m"));
        GroupRecord record = new GroupRecord(accepted, "", true, Map.of());
        CoreInput told = new CoreInput.DoubtsTold(peer, "m", new RecordReply(epoch, record, true));
        await().until(() -> inputs.contains(told));
        assertThat(far.heard).contains("SENTINEL DOUBTS m");
      }
    } finally {
      threads.close();
    }
  }
}
