package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.json.JsonProtocol.JsonCommand;
import redis.clients.jedis.util.SafeEncoder;

class DataWritesTest {
  private static CommandArguments command(String line) {
    String[] words = line.split(" ");
    CommandArguments command = new CommandArguments(() -> SafeEncoder.encode(words[0]));
    Arrays.stream(words).skip(1).forEach(command::add);
    return command;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v",
        "set k v nx",
        "DEL k",
        "BLPOP l 0",
        "XREADGROUP GROUP g c STREAMS x >",
        "EVAL x 0",
        "FCALL f 0",
        "FUNCTION LOAD x",
        "SORT l STORE d",
        "BITFIELD k SET u8 0 7",
        "XADD x * f v",
        "EXPIRE k 10",
        "FLUSHALL",
        "JSON.SET k $ 1",
        "SOMETHING.NEW k"
      })
  void writesScriptsAndUnknownCommandsAreDataWrites(String line) {
    assertThat(DataWrites.contain(command(line))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET k",
        "EXISTS k",
        "SCAN 0",
        "XREAD STREAMS x 0",
        "PING",
        "INFO",
        "WAIT 1 0",
        "MULTI",
        "WATCH k",
        "PUBLISH c m",
        "CONFIG SET maxmemory 0",
        "SORT l",
        "BITFIELD k GET u8 0",
        "FUNCTION LIST",
        "JSON.GET k",
        "OBJECT ENCODING k",
        "SHUTDOWN"
      })
  void readsAndNonDataCommandsAreNotDataWrites(String line) {
    assertThat(DataWrites.contain(command(line))).isFalse();
  }

  @Test
  void classifiesModuleCommands() {
    assertThat(DataWrites.contain(new CommandArguments(JsonCommand.SET))).isTrue();
    assertThat(DataWrites.contain(new CommandArguments(JsonCommand.GET))).isFalse();
  }
}
