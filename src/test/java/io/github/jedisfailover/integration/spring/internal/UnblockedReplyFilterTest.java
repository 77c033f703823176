package io.github.jedisfailover.integration.spring.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that only the error itself disconnects, however the network splits the replies. */
class UnblockedReplyFilterTest {
  @Test
  void valuesPassAndTheErrorStaysIncomplete() {
    String error = "-UNBLOCKED force unblock from blocking operation\r\n";
    String value = error.length() * 2 + "\r\n" + error + error + "\r\n";
    String replies =
        "*3\r\n$-1\r\n$0\r\n\r\n$"
            + value
            + "="
            + value
            + "+"
            + error
            + "-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n";
    byte[] bytes = (replies + error).getBytes(US_ASCII);
    for (int size = 1; size <= bytes.length; size++) {
      AtomicInteger disconnects = new AtomicInteger();
      EmbeddedChannel channel =
          new EmbeddedChannel(new UnblockedReplyFilter(disconnects::incrementAndGet));
      for (int start = 0; start < bytes.length; start += size) {
        channel.writeInbound(
            Unpooled.wrappedBuffer(bytes, start, Math.min(size, bytes.length - start)));
      }
      assertThat(
              channel.inboundMessages().stream()
                  .map(part -> ((ByteBuf) part).toString(US_ASCII))
                  .collect(Collectors.joining()))
          .isEqualTo(replies + "-UNBLOCKED force unblock");
      assertThat(disconnects).hasValue(1);
      channel.finishAndReleaseAll();
    }
  }
}
