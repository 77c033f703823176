package io.github.jedisfailover.injected;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Builder;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Runs a client under load through one switchover for each selected fault at each injection point.
 * A {@link WeavingLoader} must load this class.
 */
public final class InjectedFaults {
  static final String CLIENT = "tested";

  private static final Supplier<RuntimeException> RESET =
      () -> new JedisConnectionException(new SocketException("injected"));
  private static final Supplier<RuntimeException> ANY = () -> new IllegalStateException("injected");

  /** The methods through which the client calls the system and libraries, with their exceptions. */
  static final Map<String, Supplier<RuntimeException>> WOVEN = new LinkedHashMap<>();

  /** The injection points in application code. */
  private static final List<String> OWN =
      List.of("listener", "meter", "observer", "mapper", "transaction");

  private static final int CALLERS = 6;
  private static final int CONNECTIONS = 8;
  private static final String LOG = "log";

  static {
    WOVEN.put(
        "io.github.jedisfailover.internal.client.pool.connection.NodeSocket.createSocket", RESET);
    WOVEN.put("redis.clients.jedis.util.RedisOutputStream.flush", RESET);
    WOVEN.put("redis.clients.jedis.Protocol.read", RESET);
    WOVEN.put("org.apache.commons.pool2.impl.GenericObjectPool.borrowObject", ANY);
    WOVEN.put("redis.clients.jedis.Connection.reAuthenticate", ANY);
    WOVEN.put("io.github.jedisfailover.internal.base.runtime.DaemonThreads.start", ANY);
    WOVEN.put("io.github.jedisfailover.internal.base.runtime.MonotonicClock$1.nanos", ANY);
  }

  private final List<String> findings = new ArrayList<>();
  private final Map<String, String> acknowledged = new ConcurrentHashMap<>(); // ID to fault
  private final AtomicLong turns = new AtomicLong();
  private final RedisFailoverClient client;
  private final RedisFailoverClient operator;
  private final RedisGroup group;
  private final LocalMonitors monitors;
  private RedisNode master;

  private InjectedFaults(
      RedisFailoverClient client,
      RedisFailoverClient operator,
      RedisGroup group,
      LocalMonitors monitors) {
    this.client = client;
    this.operator = operator;
    this.group = group;
    this.monitors = monitors;
    this.master = group.master();
  }

  /** Runs the faults and returns the problems that were found. */
  public static List<String> run() throws InterruptedException {
    Awaitility.setDefaultTimeout(Waits.DEFAULT); // This class loader has its own Awaitility.

    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(CONNECTIONS);
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors =
              LocalMonitors.start(servers, group, Duration.ofSeconds(1))
                  .awaitAgreement(group, group.master());
          RedisFailoverClient operator =
              RedisFailoverClient.builder()
                  .masterName(LocalMonitors.NAME)
                  .nodes(group.addresses())
                  .monitor(monitors.first())
                  .build();
          RedisFailoverClient client =
              RedisFailoverClient.builder()
                  .masterName(LocalMonitors.NAME)
                  .clientName(CLIENT)
                  .nodes(group.addresses())
                  .monitor(monitors.observer())
                  .poolConfig(pool)
                  .readFrom(ReadFrom.REPLICA_PREFERRED)
                  .listener(listener())
                  .metrics(failing(FailoverMetrics.class))
                  .build()) {
        InjectedFaults faults = new InjectedFaults(client, operator, group, monitors);
        faults.all();
        return faults.findings;
      }
    }
  }

  private static FailoverListener listener() {
    return new FailoverListener() {
      @Override
      public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
        Fault.at("listener");
      }
    };
  }

  /**
   * Returns a proxy that injects faults, as do the objects that it returns. Call observers have a
   * separate injection point.
   */
  private static <T> T failing(Class<T> port) {
    String point = port.getName().contains("Call") ? "observer" : "meter";
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Fault.at(point);
          Class<?> made = method.getReturnType();
          return made == port ? proxy : made.isInterface() ? failing(made) : null;
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  private void all() throws InterruptedException {
    long begin = System.nanoTime();
    int combinations = 0;
    long hits = 0;
    Map<String, Supplier<RuntimeException>> points = new LinkedHashMap<>(WOVEN);
    OWN.forEach(own -> points.put(own, ANY));
    for (Map.Entry<String, Supplier<RuntimeException>> point : points.entrySet()) {
      for (Fault.Kind kind : kinds(combinations)) {
        Fault.arm(point.getKey(), kind, point.getValue());
        long count = switchOverUnderLoad(point.getKey() + " " + kind);
        if (count == 0) {
          findings.add(point.getKey() + " " + kind + ": never happened");
        }
        hits += count;
        combinations++;
      }
    }
    int calls = acknowledged.size();
    List<String> log = client.lrange(LOG, 0, -1);
    if (Set.copyOf(log).size() < log.size()) {
      findings.add("something was applied twice");
    }
    acknowledged.keySet().removeAll(Set.copyOf(log));
    acknowledged.forEach((id, when) -> findings.add(id + " was acknowledged and is gone: " + when));
    System.out.printf(
        "%d faults at %d points and in %d combinations, %d calls acknowledged, %d s%n",
        hits,
        points.size(),
        combinations,
        calls,
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin));
  }

  /** Returns one kind of fault per point by default, or all kinds with {@code -Dfaults=all}. */
  private static List<Fault.Kind> kinds(int turn) {
    List<Fault.Kind> all = List.of(Fault.Kind.values());
    boolean each = "all".equals(System.getProperty("faults"));
    return each ? all : List.of(all.get(turn % all.size()));
  }

  private long switchOverUnderLoad(String what) throws InterruptedException {
    List<Thread> callers = new ArrayList<>();
    AtomicLong stop = new AtomicLong();
    for (int i = 0; i < CALLERS; i++) {
      Thread caller =
          new Thread(
              () -> {
                while (stop.get() == 0) {
                  callOnce(false, what);
                }
              },
              Fault.THREADS + "-caller-" + i);
      caller.start();
      callers.add(caller);
    }
    switchOver();
    long turn = turns.get();
    await("more of the same at the new master").until(() -> turns.get() >= turn + 2 * CALLERS);
    long hits = Fault.disarm();
    stop.set(1);
    for (Thread caller : callers) {
      caller.join(20_000);
      if (caller.isAlive()) {
        findings.add(what + ": a call hangs");
      }
    }
    for (int i = 0; i < 5; i++) {
      callOnce(true, what);
    }
    borrowAll(what);
    master = group.awaitMasterOtherThan(master);
    group.awaitInSync(master);
    monitors.awaitAgreement(group, master);
    return hits;
  }

  /** Requests a switchover, and retries if it fails, for example because the monitors are busy. */
  private void switchOver() {
    await("a switch")
        .ignoreExceptionsInstanceOf(SwitchoverFailedException.class)
        .until(
            () -> {
              operator.switchover();
              return true;
            });
  }

  private void callOnce(boolean mustWork, String what) {
    long turn = turns.incrementAndGet();
    String id = "" + turn;
    try {
      switch ((int) (turn % 5)) {
        case 0 -> client.rpush(LOG, id);
        case 1 -> client.get(LOG + "none");
        case 2 -> inPipeline(id);
        case 3 -> client.executeCommand(mapped(id));
        default -> client.transact(t -> body(t, id));
      }
      if (turn % 5 != 1) {
        acknowledged.put(id, what + ", call " + turn % 5);
      }
    } catch (RuntimeException | Error e) {
      if (mustWork) {
        findings.add(what + ": afterwards " + e);
      }
    } finally {
      Thread.interrupted();
    }
  }

  private void inPipeline(String id) {
    try (FailoverPipeline pipeline = client.pipelined()) {
      pipeline.rpush(LOG, id);
      pipeline.get("none");
    }
  }

  private static Response<Long> body(AbstractTransaction transaction, String id) {
    Response<Long> length = transaction.rpush(LOG, id);
    Fault.at("transaction");
    return length;
  }

  private static CommandObject<Long> mapped(String id) {
    return new CommandObject<>(
        new CommandArguments(Command.RPUSH).key(LOG).add(id),
        new Builder<>() {
          @Override
          public Long build(Object reply) {
            Fault.at("mapper");
            return BuilderFactory.LONG.build(reply);
          }
        });
  }

  /** Borrows every connection to check that no connection or place in the pool's queue leaked. */
  private void borrowAll(String what) {
    List<AbstractTransaction> held = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        AbstractTransaction open = client.transaction(false);
        held.add(open);
        open.get("none");
      }
    } catch (RuntimeException e) {
      findings.add(what + ": only " + held.size() + " connections are left: " + e);
    } finally {
      held.forEach(AbstractTransaction::close);
    }
  }
}
