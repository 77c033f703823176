package io.github.jedisfailover.internal.base.jedis;

import static io.github.jedisfailover.internal.base.jedis.ExpectedMember.field;

import org.jspecify.annotations.NullMarked;

/** The members of Jedis that the library uses by reflection, because Jedis has no accessors. */
@NullMarked
public final class JedisMembers {
  private static final String JEDIS = "redis.clients.jedis.";

  private static final String EDITS =
      "Spring's stream reads throw on deleted entries and with RESP3, and a geo search with a limit can miss the nearest members";
  public static final ExpectedMember BATCH_BUILDERS =
      field(JEDIS + "PipeliningBase", "commandObjects", EDITS);
  public static final ExpectedMember CLIENT_BUILDERS =
      field(JEDIS + "UnifiedJedis", "commandObjects", EDITS);
  public static final ExpectedMember KEY_PROCESSOR =
      field(JEDIS + "CommandObjects", "keyPreProcessor", EDITS);

  private static final String TRACES = "a Java agent's traces of Redis calls are incomplete";
  public static final ExpectedMember SOCKET = field(JEDIS + "Connection", "socket", TRACES);
  public static final ExpectedMember INPUT = field(JEDIS + "Connection", "inputStream", TRACES);
  public static final ExpectedMember OUTPUT = field(JEDIS + "Connection", "outputStream", TRACES);

  public static final ExpectedMember CACHE =
      field(JEDIS + "UnifiedJedis", "cache", "getCache() of Jedis' own client types returns null");

  public static final ExpectedMember PROVIDER =
      field(
          JEDIS + "UnifiedJedis",
          "provider",
          "Spring's connection factory does not know the client's settings, and has no pipelines or transactions before Boot 4.1");

  private JedisMembers() {}
}
