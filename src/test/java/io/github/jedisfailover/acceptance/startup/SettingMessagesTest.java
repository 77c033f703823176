package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.PubSubBuffer;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each wrong value and the text that the on-call engineer reads. */
class SettingMessagesTest {

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      preset | fast | preset must be one of fastFailover, conservative, readHeavy, standard, recommended, was 'fast'
      nodes | 6379 | nodes, entry 1: address must be host:port
      nodes | h1:x | nodes, entry 1: address must be host:port with a numeric port
      nodes | h1:0 | nodes, entry 1: port must be 1..65535
      nodes | h1:1,h1:1 | nodes must be different addresses, but entry 2 repeats entry 1
      nodes | h1:1,,h2:1 | nodes must be a comma-separated list without empty entries, but entry 2 is empty
      masterName | a b | masterName must be 1..128 printable ASCII characters without spaces or commas, was 'a b'
      clientName | a,b | clientName must be 1..128 printable ASCII characters without spaces or commas, was 'a,b'
      readFrom | slave | readFrom must begin with one of [MASTER, MASTER_PREFERRED, REPLICA, REPLICA_PREFERRED, ANY, LOWEST_LATENCY], was 'slave'
      callTimeout | 5 | callTimeout must be a duration with its unit, such as 500ms, 2s, 5m, 1h or PT2S, was '5'
      callTimeout | 0ms | callTimeout must be 1 ms..3600000 ms, was 0 ms
      callTimeout | 2h | callTimeout must be 1 ms..3600000 ms, was 7200000 ms
      startTimeout | 61m | startTimeout must be 0 ms..3600000 ms, was 3660000 ms
      startTimeout | -1s | startTimeout must be a duration with its unit, such as 500ms, 2s, 5m, 1h or PT2S, was '-1s'
      warmConnections | 1001 | warmConnections must be 0..1000, was 1001
      warmTimeout | 2m | warmTimeout must be 0 ms..60000 ms, was 120000 ms
      retry.maxAttempts | 0 | retry.maxAttempts must be 1..10000, was 0
      retry.maxAttempts | many | retry.maxAttempts must be a whole number in 1..10000, was 'many'
      retry.initialBackoff | 11s | retry.initialBackoff must be 1 ms..10000 ms, was 11000 ms
      retry.maxBackoff | 0ms | retry.maxBackoff must be 1 ms..10000 ms, was 0 ms
      retry.repeats | writes | retry.repeats must be one of read, lastWriteWins, checked, blockingPop, accumulates, never, was 'writes'
      retry.repeats | never | retry.repeats must not contain NEVER because such commands are never retried, was [NEVER]
      database | -1 | database must be 0..1000000, was -1
      connectionName | a b | connectionName must be printable ASCII characters without spaces, was 'a b'
      protocol | resp4 | protocol must be one of auto, resp2, resp3, was 'resp4'
      connectionTimeout | 0s | connectionTimeout must be 1 ms..3600000 ms, was 0 ms
      socketTimeout | 2h | socketTimeout must be 1 ms..3600000 ms, was 7200000 ms
      blockingSocketTimeout | 2h | blockingSocketTimeout must be 0 ms..3600000 ms, was 7200000 ms
      addressMap | a:1 | addressMap must be a comma-separated list of announcedHost:port=reachableHost:port, but entry 1 has another form
      addressMap | a:1=b | addressMap: address must be host:port
      addressMap | a:1=b:1,a:1=c:1 | addressMap must name each address once, but entry 2 repeats one
      zones | :1=z | zones, entry 1: address must be host:port
      zones | a:1 | zones must be a comma-separated list of host:port=zone, but entry 1 has another form
      zone | a,b | zone must be a non-empty zone name without commas or equals signs, was 'a,b'
      callTimeout | 999999999999999h | callTimeout must be a duration with its unit, such as 500ms, 2s, 5m, 1h or PT2S, was '999999999999999h'
      tls | yes | tls must be true or false, was 'yes'
      tlsVerify | none | tlsVerify must be one of insecure, ca, full, was 'none'
      trustStore | /no/such/file | trustStore must be a file that can be read, was '/no/such/file'
      keyStore | /no/such/file | keyStore must be a file that can be read, was '/no/such/file'
      pool.maxTotal | 0 | pool.maxTotal must be 1..100000, was 0
      pool.maxIdle | -1 | pool.maxIdle must be 0..100000, was -1
      pool.maxWait | 2h | pool.maxWait must be 0 ms..3600000 ms, was 7200000 ms
      pool.lifo | 1 | pool.lifo must be true or false, was '1'
      monitors | ${M} | monitors, entry 1: address must be host:port
      monitors | h:1,h:1 | monitors must be different addresses, but entry 2 repeats entry 1
      listen | 26379 | listen: address must be host:port
      quorum | 16 | quorum must be 1..15, was 16
      downAfter | 99ms | downAfter must be 100 ms..3600000 ms, was 99 ms
      failoverTimeout | 25h | failoverTimeout must be 1000 ms..86400000 ms, was 90000000 ms
      without | patience,all | without must be one of syncedOnly, emptyMaster, epochCap, fastDemotion, patience, stallDiscount, leavesDeadPromoted, splitRetry, handover, closerPings, provenDemotion, adoption, livingMaster, confirmedStart, triesOrders, earlyRetry, fullDisk, shortTilt, aliases, endedMaster, readersStay, was 'patience,all'
      parallelSyncs | 101 | parallelSyncs must be 1..100, was 101
      listener.aclLogMaxLen | 10001 | listener.aclLogMaxLen must be 0..10000, was 10001
      listener.maxClients | 0 | listener.maxClients must be 1..10000, was 0
      listener.timeout | 25h | listener.timeout must be 0 ms..86400000 ms, was 90000000 ms
      listener.maxRequestBytes | 1023 | listener.maxRequestBytes must be 1024..16777216, was 1023
      listener.maxArguments | 9 | listener.maxArguments must be 10..100000, was 9
      listener.tls.port | 0 | listener.tls.port must be 1..65535, was 0
      listener.tls.clients | all | listener.tls.clients must be one of none, optional, required, was 'all'
      listener.tls.keyStore | /no/such/file | listener.tls.keyStore must be a file that can be read, was '/no/such/file'
      voterTls.trustStore | /no/such/file | voterTls.trustStore must be a file that can be read, was '/no/such/file'
      readFrom | ; | readFrom must begin with one of [MASTER, MASTER_PREFERRED, REPLICA, REPLICA_PREFERRED, ANY, LOWEST_LATENCY], was ';'
      listener.pubSub.hardBytes | 1 | listener.pubSub.hardBytes must be 1024..268435456, was 1
      listener.pubSub.softBytes | 9999999 | listener.pubSub.softBytes must be 1024..1048576, was 9999999
      listener.pubSub.softTime | 2h | listener.pubSub.softTime must be 0 ms..3600000 ms, was 7200000 ms
      sentinels | h:1,h:1 | sentinels must be different addresses, but entry 2 repeats entry 1
      sentinelTls | on | sentinelTls must be true or false, was 'on'
      subscribeByReadFrom | 1 | subscribeByReadFrom must be true or false, was '1'
      staticNodes | 2 | staticNodes must be true or false, was '2'
      readForm | any | unknown setting 'readForm', did you mean 'readFrom'?
      master_nmae | x | unknown setting 'master_nmae', did you mean 'masterName'?
      max-total | x | unknown setting 'max-total', did you mean 'pool.maxTotal'?
      passwort | geheim | unknown setting 'passwort', did you mean 'password'?
      """)
  void aWrongValueByName(String name, String value, String message) {
    refuses(() -> RedisFailover.builder().settings(Map.of(name, value)), message);
  }

  static Stream<Arguments> builders() {
    return Stream.of(
        row(
            () -> FailoverConfig.builder().nodes(new NodeAddress[0]),
            "nodes must be 1..100, was 0"),
        row(
            () -> FailoverConfig.builder().nodes("a:1", "A:1"),
            "nodes must be different addresses, but entry 2 repeats entry 1"),
        row(
            () -> FailoverConfig.builder().nodes(":1"),
            "nodes, entry 1: address must be host:port"),
        row(
            () -> FailoverConfig.builder().masterName(""),
            "masterName must be 1..128 printable ASCII characters without spaces or commas, was"
                + " ''"),
        row(
            () -> RedisFailoverClient.builder().callTimeout(Duration.ZERO),
            "callTimeout must be 1 ms..3600000 ms, was 0 ms"),
        row(
            () -> RedisFailoverClient.builder().startTimeout(Duration.ofMillis(-1)),
            "startTimeout must be 0 ms..3600000 ms, was -1 ms"),
        row(
            () -> RedisFailoverClient.builder().startTimeout(Duration.ofSeconds(Long.MAX_VALUE)),
            "startTimeout must be 0 ms..3600000 ms, was PT2562047788015215H30M7S"),
        row(
            () -> RedisFailoverClient.builder().warmConnections(-1),
            "warmConnections must be 0..1000, was -1"),
        row(
            () -> RedisFailoverClient.builder().warmTimeout(Duration.ofMillis(-1)),
            "warmTimeout must be 0 ms..60000 ms, was -1 ms"),
        row(
            () -> FailoverConfig.builder().build(),
            "nodes must be set to the addresses of the Redis servers"),
        row(
            () -> RetryPolicy.DEFAULT.withMaxAttempts(10_001),
            "maxAttempts must be 1..10000, was 10001"),
        row(
            () -> new RetryPolicy(1, Duration.ZERO, Duration.ofMillis(5), Set.of()),
            "initialBackoff must be 1 ms..10000 ms, was 0 ms"),
        row(
            () -> new RetryPolicy(1, Duration.ofMillis(9), Duration.ofMillis(5), Set.of()),
            "maxBackoff must be 9 ms..10000 ms, was 5 ms"),
        row(
            () -> RetryPolicy.DEFAULT.repeating(SideEffect.NEVER),
            "repeats must not contain NEVER because such commands are never retried, was [NEVER]"),
        row(
            () -> MonitorConfig.builder().voters(new NodeAddress[0]),
            "voters must be 1..15, was 0"),
        row(
            () -> MonitorConfig.builder().voters("a:1", "a:1"),
            "voters must be different addresses, but entry 2 repeats entry 1"),
        row(() -> MonitorConfig.builder().quorum(0), "quorum must be 1..15, was 0"),
        row(
            () -> MonitorConfig.builder().voters("a:1").quorum(2).build(),
            "quorum must be 1..1 (the number of monitors), was 2"),
        row(
            () -> MonitorConfig.builder().election(ElectionMode.VOTERS).build(),
            "voters must be set to the addresses of all monitors"),
        row(
            () -> MonitorConfig.builder().voters("a:1").listen("b:1").build(),
            "listen must be one of the monitors [a:1], was b:1"),
        row(
            () -> MonitorConfig.builder().voters("a:1").stateDirectory(Path.of("x")).build(),
            "listen must be set when stateDirectory is set, because only a JVM that runs a monitor has state. Set listen, or remove stateDirectory"),
        row(() -> MonitorConfig.builder().parallelSyncs(0), "parallelSyncs must be 1..100, was 0"),
        row(
            () -> MonitorConfig.builder().downAfter(Duration.ofMillis(1)),
            "downAfter must be 100 ms..3600000 ms, was 1 ms"),
        row(
            () -> MonitorConfig.builder().failoverTimeout(Duration.ZERO),
            "failoverTimeout must be 1000 ms..86400000 ms, was 0 ms"),
        row(
            () -> ListenerConfig.builder().maxClients(10_001),
            "maxClients must be 1..10000, was 10001"),
        row(
            () -> ListenerConfig.builder().requirePass(""),
            "requirePass must not be empty. Leave it unset to run without a password"),
        row(
            () -> ListenerConfig.builder().aclFile(Path.of("f")).requirePass("secret").build(),
            "aclFile must not be set together with users or requirePass, was f"),
        row(
            () -> new PubSubBuffer(1024, 2048, Duration.ZERO),
            "softBytes must be 1024..1024, was 2048"),
        row(
            () -> RedisFailover.builder().sentinels(new NodeAddress[0]),
            "sentinels must be 1..15 addresses, was 0"),
        row(
            () -> RedisFailover.builder().sentinels("a:1", "a:1"),
            "sentinels must be different addresses, but entry 2 repeats entry 1"),
        row(
            () -> RedisFailover.builder().staticNodes().build(),
            "nodes must be set to the addresses of the Redis servers"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("builders")
  void aWrongValueOfABuilder(ThrowingCallable call, String message) {
    refuses(call, message);
  }

  static Stream<Arguments> relations() {
    return Stream.of(
        row(
            "monitors (in Java, voters) must be set when quorum is set. Without them, the failover mode is node election, which has no voters",
            "quorum=2"),
        row("monitors must be set when quorum is set", "staticNodes=true", "quorum=2"),
        row("quorum must be 1..1 (the number of monitors), was 2", "monitors=a:1", "quorum=2"),
        row("zones must be set when zone is set", "staticNodes=true", "zone=a"),
        row(
            "zone must not be combined with another locality preference, but readFrom is"
                + " ANY;subnet=10.0.0.0/8",
            "staticNodes=true",
            "readFrom=any;subnet=10.0.0.0/8",
            "zone=a",
            "zones=h:1=a"),
        row(
            "sentinels must be set when sentinelPassword is set",
            "staticNodes=true",
            "sentinelPassword=p"),
        row(
            "listener.tls.port must be set when listener.tls.clients is set",
            "monitors=a:1",
            "listener.tls.clients=required"),
        row(
            "listener.tls.keyStore must be set when listener.tls.port is set",
            "monitors=a:1",
            "listener.tls.port=1"),
        row(
            "voterTls.keyStore must be set when voterTls.keyStorePassword is set",
            "monitors=a:1",
            "voterTls.keyStorePassword=secret"),
        row(
            "voterTls.keyStore pom.xml cannot be loaded. Check the file format (PEM, PKCS12 or JKS) and the store password",
            "monitors=a:1",
            "voterTls.keyStore=pom.xml"),
        row(
            "trustStore pom.xml cannot be loaded. Check the file format (PEM, PKCS12 or JKS) and the store password",
            "staticNodes=true",
            "tls=true",
            "trustStore=pom.xml"),
        row(
            "password must be set when user is set. In a URI, write user:password@host, or :password@host for the default user",
            "staticNodes=true",
            "user=u"),
        row(
            "sentinelPassword must be set when sentinelUser is set",
            "sentinels=a:1",
            "sentinelUser=u"),
        row(
            "trustStore must be set when trustStorePassword is set",
            "staticNodes=true",
            "trustStorePassword=secret"),
        row(
            "tls or sentinelTls must be set when tlsVerify is set",
            "staticNodes=true",
            "tlsVerify=ca"),
        row(
            "retry.maxBackoff must be at least retry.initialBackoff (1000 ms), was 200 ms",
            "staticNodes=true",
            "retry.initialBackoff=1s"),
        row(
            "More than one failover mode is configured: [monitors, staticNodes]. Keep only one.",
            "monitors=a:1",
            "staticNodes=true"));
  }

  private static Arguments row(ThrowingCallable call, String message) {
    return Arguments.of(call, message);
  }

  private static Arguments row(String message, String... settings) {
    return Arguments.of(List.of(settings), message);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("relations")
  void settingsThatDoNotGoTogether(List<String> settings, String message) {
    Map<String, String> map = new HashMap<>();
    settings.forEach(s -> map.put(s.split("=", 2)[0], s.split("=", 2)[1]));
    refuses(() -> RedisFailover.builder().nodes("h:1").settings(map).build(), message);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      http://h:1 | the URI must start with redis+failover://, redis:// or redis-sentinel:// (rediss instead of redis for TLS)
      h:1 | the URI must start with redis+failover://, redis:// or redis-sentinel:// (rediss instead of redis for TLS)
      redis+failover://h:x | the URI must list its hosts as host or host:port, but host 1 is neither. The text is not shown because it may be part of the password. Percent-encode the characters @ : / ? # % in the user and the password
      redis+failover://h:0 | nodes, entry 1: port must be 1..65535
      redis+failover://h/one | the URI must have a database number as its path, or no path. The text is not shown because it may be part of the password. Percent-encode the characters @ : / ? # % in the user and the password
      redis+failover://h/0?readFrom | the URI must have parameters of the form name=value, separated by &. Write %26 for an & in a value
      redis+failover://h/0?readFrom=any&readFrom=any | readFrom is given twice in the URI. Remove one of the values
      redis+failover://h/0?database=1 | database is given twice in the URI. Remove one of the values
      redis+failover://h/0?nodes=g:1 | nodes is given twice in the URI. Remove one of the values
      redis+failover://h/0?readFrom=%4 | readFrom in the URI must have two hexadecimal digits after each %. Write %25 for a percent sign
      redis+failover://h/0?readForm=any | parameter 1 of the URI is an unknown setting, did you mean 'readFrom'?
      redis+failover://h/0?quorum=0 | quorum must be 1..15, was 0
      """)
  void aWrongUri(String uri, String message) {
    refuses(() -> RedisFailover.builder().uri(uri), message);
  }

  /** Also where somebody forgot to encode it. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "redis+failover://u:hemlich@h:x",
    "redis+failover://u:hem/lich@h:1",
    "redis+failover://u:hem?lich@h:1",
    "redis+failover://u:hem?lich=1@h:1",
    "redis+failover://u:hem#lich@h:1",
    "redis+failover://u:hem:lich@h:1",
    "redis+failover://u:hem@lich@h:1",
    "redis+failover://u:hem%lich@h:1",
    "redis+failover://u:hemlich",
    "redis+failover://u:hemlich@h:1?readFrom=no",
    "http://u:hemlich@h:1",
    "redis://u:hem/lich@h:1",
    "redis-sentinel://u:hem#lich@h:1",
    "redis-sentinel://h:1?sentinelPassword=hem#lich",
    "redis+failover://h:1?uri=redis://u:hemlich%40h",
    "u:hemlich@h:1"
  })
  void noMessageShowsAPassword(String uri) {
    assertThatThrownBy(() -> RedisFailover.builder().uri(uri))
        .isInstanceOf(IllegalArgumentException.class)
        .satisfies(e -> shows(e, "hem"))
        .satisfies(e -> shows(e, "lich"));
  }

  private static void shows(Throwable failure, String secret) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      assertThat(String.valueOf(t.getMessage())).doesNotContain(secret);
    }
  }

  @Test
  void aBuilderShowsNoPassword() {
    assertThat(
            RedisFailover.builder().settings(Map.of("password", "hemlich", "user", "u")).toString())
        .doesNotContain("hemlich");
  }

  @Test
  void aNameMustHaveAValueAndStandOnce() {
    Map<String, Object> nothing = new HashMap<>();
    nothing.put("readFrom", null);
    refuses(
        () -> RedisFailover.builder().settings(nothing), "readFrom must have a value, was null");
    Map<String, Object> twice = new HashMap<>();
    twice.put("retry.maxAttempts", 1);
    twice.put("retry", Map.of("maxAttempts", 2));
    refuses(
        () -> RedisFailover.builder().settings(twice),
        "retry.maxAttempts is given twice. Remove one of the values");
  }

  @Test
  void propertiesAreTakenByTheirPrefix() {
    Properties defaults = new Properties();
    defaults.setProperty("redis.quorum", "77");
    Properties properties = new Properties(defaults);
    properties.setProperty("other.thing", "x");
    refuses(
        () -> RedisFailover.builder().settings(properties, "redis."),
        "quorum must be 1..15, was 77");
  }

  private static void refuses(ThrowingCallable call, String message) {
    assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
  }
}
