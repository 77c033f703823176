package io.github.jedisfailover.it;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.monitor.store.FirstState;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.ConnectionPoolConfig;

/**
 * Three applications, each with a client, a voter and a light load, as they run in three JVMs; a
 * master and two replicas; and what the log says at INFO and above. For one test at a time.
 */
final class ThreeApps implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final Logger ours = (Logger) LoggerFactory.getLogger("io.github.jedisfailover");
  private final Level rootBefore = root.getLevel();
  private final Level oursBefore = ours.getLevel();
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final List<NodeAddress> voters;
  private final List<RedisFailoverClient> clients = new CopyOnWriteArrayList<>();
  private final List<Workload> loads = new CopyOnWriteArrayList<>();
  private final SimpleMeterRegistry figures = new SimpleMeterRegistry();
  private final List<FailoverEvent.WritesResumed> resumed = new CopyOnWriteArrayList<>();
  private int seen;

  ThreeApps() {
    group.master().command("SET", "before", "1"); // monitors keep what a group that was empty gets
    group.awaitReplicated();
    lines.start();
    root.setLevel(Level.WARN);
    ours.setLevel(Level.INFO);
    root.addAppender(lines);
    voters =
        Stream.generate(() -> new NodeAddress("127.0.0.1", servers.ports().any("127.0.0.1")))
            .limit(3)
            .toList();
    for (int i = 0; i < 3; i++) {
      FirstState.store(servers.scratch("voter-" + i));
    }
    for (int i = 0; i < 3; i++) {
      clients.add(client(i));
    }
    awaitWell();
    for (int i = 0; i < 3; i++) {
      loads.add(load(i));
    }
    loads.forEach(l -> l.awaitMore(20));
    forget();
  }

  static String name(int app) {
    return "app-" + (app + 1);
  }

  private RedisFailoverClient client(int app) {
    Path state = servers.scratch("voter-" + app);
    return RedisFailoverClient.builder()
        .masterName("mymaster")
        .clientName(name(app))
        .nodes(group.addresses())
        .monitor(
            MonitorConfig.builder()
                .voters(voters.toArray(NodeAddress[]::new))
                .listen(voters.get(app))
                .downAfter(Stage.DOWN_AFTER)
                .failoverTimeout(Duration.ofSeconds(10))
                .stateDirectory(state)
                .build())
        .poolConfig(pool())
        .metrics(new MicrometerFailoverMetrics(figures))
        .listener(
            new FailoverListener() {
              @Override
              public void onWritesResumed(FailoverEvent.WritesResumed event) {
                resumed.add(event);
              }
            })
        .build();
  }

  /** As by default, but idle connections are looked at all the time. */
  private static ConnectionPoolConfig pool() {
    ConnectionPoolConfig config = new ConnectionPoolConfig();
    config.setTimeBetweenEvictionRuns(Duration.ofMillis(50));
    config.setMinIdle(3);
    return config;
  }

  private Workload load(int app) {
    return Workload.start(
        name(app),
        2,
        (thread, turn) -> {
          if (thread == 0) {
            clients.get(app).set("turn-" + app, Long.toString(turn));
          } else {
            clients.get(app).get("turn-" + app);
          }
        });
  }

  /** All that its meter has seen of writes that waited. */
  Duration waited(String name) {
    Timer timer = figures.get("jedis.failover.write.gap").tag("client", name).timer();
    return Duration.ofNanos((long) timer.totalTime(TimeUnit.NANOSECONDS));
  }

  NodeAddress voter(int app) {
    return voters.get(app);
  }

  RedisGroup group() {
    return group;
  }

  RedisFailoverClient client(String name) {
    return clients.get(name.charAt(name.length() - 1) - '1');
  }

  List<FailoverEvent.WritesResumed> resumed() {
    return resumed;
  }

  /** Ends an application, voter and all. */
  void stop(int app) {
    loads.get(app).close();
    clients.get(app).close();
  }

  void start(int app) {
    clients.set(app, client(app));
    loads.set(app, load(app));
  }

  /** Until all applications and all servers are well again, and all is written. */
  void awaitWell() {
    await("all is well")
        .pollInterval(Duration.ofMillis(50))
        .atMost(PATIENCE)
        .until(
            () ->
                clients.stream()
                    .allMatch(c -> c.isClosed() || c.health().status() == HealthStatus.UP));
  }

  void awaitMore() {
    loads.forEach(l -> l.awaitMore(20));
  }

  /** What was said until now is left out. */
  void forget() {
    Log.flush(5_000);
    seen = lines.list.size();
  }

  /** Of one application, since the last {@link #forget}. */
  List<ILoggingEvent> log(String name) {
    Log.flush(5_000);
    List<ILoggingEvent> all = new ArrayList<>(lines.list);
    return all.subList(seen, all.size()).stream()
        .filter(e -> e.getFormattedMessage().startsWith("[" + name + "]"))
        .toList();
  }

  /** Of no application. */
  List<ILoggingEvent> others() {
    List<ILoggingEvent> all = new ArrayList<>(lines.list);
    return all.subList(seen, all.size()).stream()
        .filter(e -> !e.getFormattedMessage().startsWith("[app-"))
        .toList();
  }

  static String text(ILoggingEvent e) {
    LocalTime at =
        LocalTime.ofInstant(Instant.ofEpochMilli(e.getTimeStamp()), ZoneId.systemDefault());
    String logger = e.getLoggerName().substring(e.getLoggerName().lastIndexOf('.') + 1);
    return TIME.format(at)
        + " "
        + e.getLevel()
        + " "
        + logger
        + " "
        + e.getFormattedMessage()
        + (e.getThrowableProxy() == null ? "" : " !STACK " + e.getThrowableProxy().getMessage());
  }

  @Override
  public void close() {
    loads.forEach(Workload::close);
    clients.forEach(RedisFailoverClient::close);
    servers.close();
    root.detachAppender(lines);
    ours.setLevel(oursBefore);
    root.setLevel(rootBefore);
  }
}
