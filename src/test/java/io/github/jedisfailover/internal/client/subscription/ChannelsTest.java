package io.github.jedisfailover.internal.client.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

class ChannelsTest {
  private final Channels channels = new Channels();

  private void ask(Command command, String... names) {
    channels.asked(new CommandArguments(command).addObjects((Object[]) names));
  }

  private Object tell(Command word, String name) {
    return channels.told(reply(word, name));
  }

  private static Object reply(Command word, String name) {
    return Arrays.asList(bytes(word.name().toLowerCase(Locale.ROOT)), bytes(name), 1L);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private List<String> renewal() {
    List<String> lines = new ArrayList<>();
    for (CommandArguments command : channels.renewal()) {
      List<String> words = new ArrayList<>();
      for (Rawable word : command) {
        words.add(new String(word.getRaw(), StandardCharsets.UTF_8));
      }
      lines.add(String.join(" ", words));
    }
    return lines;
  }

  private List<String> farewells() {
    return Stream.generate(channels::ownReply)
        .takeWhile(Objects::nonNull)
        .map(reply -> (List<?>) reply)
        .map(parts -> text(parts.get(0)) + " " + text(parts.get(1)) + " " + parts.get(2))
        .toList();
  }

  private static String text(Object raw) {
    return raw == null ? "-" : new String((byte[]) raw, StandardCharsets.UTF_8);
  }

  @Test
  void aNewNodeIsAskedForAllThatIsWantedNow() {
    ask(Command.SUBSCRIBE, "a", "b");
    ask(Command.PSUBSCRIBE, "p*");
    ask(Command.SSUBSCRIBE, "s");
    ask(Command.SUBSCRIBE, "ü");
    ask(Command.UNSUBSCRIBE, "b");
    assertThat(renewal()).containsExactly("SUBSCRIBE a ü", "PSUBSCRIBE p*", "SSUBSCRIBE s");
    ask(Command.UNSUBSCRIBE);
    ask(Command.PING);
    assertThat(renewal()).containsExactly("PSUBSCRIBE p*", "SSUBSCRIBE s");
  }

  @Test
  void itIsConfirmedWhenEachWasAnswered() {
    ask(Command.SUBSCRIBE, "a", "b");
    channels.renewal();
    tell(Command.SUBSCRIBE, "a");
    assertThat(channels.isConfirmed()).isFalse();
    tell(Command.PSUBSCRIBE, "b");
    assertThat(channels.isConfirmed()).isFalse();
    tell(Command.UNSUBSCRIBE, "b");
    assertThat(channels.isConfirmed()).isTrue();
  }

  @Test
  void whatWasLeftWithoutANodeIsAnsweredHere() {
    ask(Command.SUBSCRIBE, "a", "b");
    tell(Command.SUBSCRIBE, "a");
    tell(Command.SUBSCRIBE, "b");
    assertThat(channels.believesNothing()).isFalse();
    ask(Command.UNSUBSCRIBE, "a");
    assertThat(farewells()).containsExactly("unsubscribe a 1");
    channels.wantNothing();
    assertThat(farewells()).containsExactly("unsubscribe b 0");
  }

  @Test
  void theLoopEndsAlsoIfNothingWasEverConfirmed() {
    ask(Command.SUBSCRIBE, "a");
    ask(Command.UNSUBSCRIBE, "a");
    assertThat(channels.wantsNothing()).isTrue();
    assertThat(farewells()).containsExactly("subscribe a 1", "unsubscribe a 0");
  }

  @Test
  void aMessageDoesNotOvertakeTheConfirmationOfItsChannel() {
    ask(Command.PSUBSCRIBE, "p*");
    ask(Command.SUBSCRIBE, "a");
    Object message = List.of(bytes("message"), bytes("a"), bytes("text"));
    assertThat(renewal()).containsExactly("SUBSCRIBE a", "PSUBSCRIBE p*");
    assertThat(tell(Command.SUBSCRIBE, "a")).isNull();
    assertThat(farewells()).isEmpty();
    assertThat(channels.told(message)).isNull();
    assertThat(tell(Command.PSUBSCRIBE, "p*")).isNull();
    assertThat(farewells()).containsExactly("psubscribe p* 1", "subscribe a 2");
    assertThat(channels.told(message)).isSameAs(message);
  }

  @Test
  void aBacklogThatEndsWithinACommandLeavesTheOtherReplies() {
    ask(Command.SUBSCRIBE, "a", "b", "c");
    List.of("a", "b", "c").forEach(name -> tell(Command.SUBSCRIBE, name));
    ask(Command.UNSUBSCRIBE);
    List<?> first = (List<?>) channels.toldFromBacklog(reply(Command.UNSUBSCRIBE, "c"));
    assertThat(text(first.get(1)) + " " + first.get(2)).isEqualTo("a 2");
    assertThat(farewells()).containsExactly("unsubscribe b 1", "unsubscribe c 0");
  }

  @Test
  void theLoopOutlastsAChangeOfItsOnlyChannel() {
    ask(Command.SUBSCRIBE, "a");
    tell(Command.SUBSCRIBE, "a");
    ask(Command.UNSUBSCRIBE, "a");
    ask(Command.SUBSCRIBE, "b");
    assertThat(farewells()).containsExactly("unsubscribe a 1");
  }
}
