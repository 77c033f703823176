package io.github.jedisfailover.internal.program.sentinel.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.QuotedWords;
import io.github.jedisfailover.internal.program.sentinel.conf.option.Surroundings;
import io.github.jedisfailover.internal.program.sentinel.conf.option.UncheckedSurroundings;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A monitor's configuration file may contain any option of the installed server. */
class ServerOptionsIT {
  @Test
  void serverOptionsAreAcceptedAndSurviveARewrite() throws ConfException {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      List<?> settings = (List<?>) node.command("CONFIG", "GET", "*");
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < settings.size(); i += 2) {
        String value = settings.get(i + 1).toString();
        if (!value.isEmpty()) {
          text.append(settings.get(i)).append(' ').append(QuotedWords.quoted(value)).append('\n');
        }
      }
      Surroundings around = new UncheckedSurroundings(servers.scratch("conf").toString());
      SentinelConf conf = ConfReader.read(text.toString(), "", around);
      String written = ConfRewriter.rewrite(text.toString(), conf);
      System.out.printf(
          "options of %s: %d, unused %s%n",
          servers.binary().version(), settings.size() / 2, conf.process().unused().keySet());
      assertThat(written.lines()).containsAll(conf.process().unused().values());
      assertThat(ConfReader.read(written, "", around)).isEqualTo(conf);
    }
  }
}
