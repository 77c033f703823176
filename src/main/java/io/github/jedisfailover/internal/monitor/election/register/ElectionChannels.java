package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The Pub/Sub channels that node election uses on the nodes. */
@NullMarked
public final class ElectionChannels {
  public static final String HEARTBEAT = "__jedis_failover__:leader";

  /** The channels of a monitor. Redis rejects these rules for a user that has all channels. */
  public static final String ACL_CHANNELS = "&__jedis_failover__:* &__sentinel__:hello";

  /**
   * The commands that a monitor needs. They omit the optional {@code +function|kill}, for which
   * Redis 6.2 would reject the whole {@code ACL SETUSER}.
   */
  public static final String ACL_COMMANDS =
      "+multi +exec +discard +ping +info +slaveof"
          + " +subscribe +psubscribe +publish +pubsub|numsub +config|get +config|set +config|rewrite"
          + " +client|id +client|list +client|setname +client|kill +client|pause +client|unpause"
          + " +script|kill";

  /** The ACL permissions of a monitor, for Redis 7.0 and later. */
  public static final String ACL_RULES = ACL_CHANNELS + " " + ACL_COMMANDS;

  /** A selector that lets a user receive heartbeats, but not publish any. It needs Redis 7.0. */
  public static final String ACL_SELECTOR = "(resetchannels &" + HEARTBEAT + " +psubscribe)";

  /** The channel of the clients whose {@code copies} follow the members. */
  private static final String DEFAULT_COPIES = "__jedis_failover__:copies:default";

  /** Every channel that a monitor uses on the nodes. */
  public static final List<String> ALL =
      Stream.of(
              Stream.of(HelloCodec.CHANNEL, HEARTBEAT),
              IntStream.rangeClosed(1, CopiesWish.MAX_COPIES).mapToObj(ElectionChannels::copies),
              Stream.of(DEFAULT_COPIES))
          .flatMap(channels -> channels)
          .toList();

  /**
   * Counts the Sentinels and voters, the participants, and those that ask for each number of
   * copies.
   */
  public static final List<String> COUNT_SUBSCRIBERS =
      Stream.concat(Stream.of("PUBSUB", "NUMSUB"), ALL.stream()).toList();

  /** Lists the connections among which {@link #namedWish} looks. */
  public static final List<String> LIST_SUBSCRIBERS = List.of("CLIENT", "LIST", "TYPE", "pubsub");

  private static final String WISH_NAME = "jedis-failover-copies-";

  private ElectionChannels() {}

  /** The name of the subscription of a client that never leads and asks for copies. */
  public static String name(CopiesWish wish) {
    return WISH_NAME + (wish.followsMembers() ? "default" : wish.least());
  }

  /** What the clients in a reply to {@link #LIST_SUBSCRIBERS} ask for by their names. */
  public static CopiesWish namedWish(String clients) {
    return Stream.concat(
            Stream.of(CopiesWish.DEFAULT),
            IntStream.rangeClosed(1, CopiesWish.MAX_COPIES).mapToObj(CopiesWish::exactly))
        .filter(wish -> clients.contains(" name=" + name(wish) + " "))
        .reduce(CopiesWish.NONE, CopiesWish::and);
  }

  /**
   * The channels whose subscription tells the leader a client's {@code copies}. A leader of 0.10.0
   * applies the lower limit.
   */
  public static List<String> of(CopiesWish wish) {
    if (wish.least() == 0) {
      return List.of();
    }
    String least = copies(wish.least());
    return wish.followsMembers() ? List.of(least, DEFAULT_COPIES) : List.of(least);
  }

  private static String copies(int copies) {
    return "__jedis_failover__:copies:" + copies;
  }

  /**
   * Whether a reply to {@link #COUNT_SUBSCRIBERS} shows a Sentinel or voter. Participants subscribe
   * to hello messages by pattern, which that command does not count.
   */
  public static boolean showsManager(Object reply) {
    return count(reply, 0) > 0;
  }

  /** The number of participants in a reply to {@link #COUNT_SUBSCRIBERS}. */
  public static long participants(Object reply) {
    return count(reply, 1);
  }

  /** What the clients in a reply to {@link #COUNT_SUBSCRIBERS} ask for together. */
  public static CopiesWish wish(Object reply) {
    int least =
        IntStream.rangeClosed(1, CopiesWish.MAX_COPIES)
            .filter(i -> count(reply, i + 1) > 0)
            .max()
            .orElse(0);
    return new CopiesWish(least, count(reply, CopiesWish.MAX_COPIES + 2) > 0);
  }

  private static long count(Object reply, int channel) {
    return reply instanceof List<?> pairs
            && pairs.size() > 2 * channel + 1
            && pairs.get(2 * channel + 1) instanceof Long count
        ? count
        : 0;
  }
}
