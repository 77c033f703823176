package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.event.LostWrites;
import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Response;

/**
 * An application of {@link SingleFaults}, whose writes append unique IDs to a list. It prints each
 * call and each report for a {@link SingleFaultLedger}, and answers the requests {@code write},
 * {@code switchover} and {@code stop}.
 */
final class SingleFaultApplication implements FailoverListener {
  static final String KEY = "ids";
  static final String PASSWORD = "single-faults";
  static final int THREADS = 8;

  private static final Logger LOG = LoggerFactory.getLogger(SingleFaultApplication.class);
  private static final String SCRIPT = "return redis.call('RPUSH', KEYS[1], ARGV[1])";
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  private final String name;
  private final RedisFailoverClient client;
  private Workload writers;

  private SingleFaultApplication(String name, String durability, NodeAddress... nodes) {
    this.name = name;
    RedisFailoverClient.Builder builder = ReadmeSettings.client(nodes).password(PASSWORD);
    if (!"replicated".equals(durability)) {
      builder.settings(Map.of("durability", durability));
    }
    client = builder.listener(this).build();
  }

  /**
   * Runs until its input ends.
   *
   * @param arguments the application's name, its durability and the addresses of the nodes
   */
  public static void main(String... arguments) throws IOException {
    NodeAddress[] nodes =
        Stream.of(arguments).skip(2).map(NodeAddress::parse).toArray(NodeAddress[]::new);
    ServingJvm.serve(new SingleFaultApplication(arguments[0], arguments[1], nodes)::answer);
  }

  @Override
  public void onWritesLost(LostWrites report) {
    System.out.println((report.proven() ? "proven " : "unproven ") + report.writes());
  }

  private String answer(String request) {
    switch (request) {
      case "write" -> {
        ReadmeSettings.awaitHealthy(client);
        writers = Workload.start(name, THREADS, this::call);
      }
      case "switchover" -> client.switchover();
      case "stop" -> {
        writers.close();
        client.close();
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    }
    return "done";
  }

  private void call(int thread, long turn) {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_PAUSE_NANOS));
    String id = name + thread + ":" + turn;
    String outcome = "failed " + id;
    long begin = System.nanoTime();
    try {
      outcome = "acknowledged " + String.join(",", append(thread, id));
    } catch (RuntimeException e) {
      LOG.warn("Write {} threw {}", id, e.toString());
    }
    System.out.println(outcome + " " + begin + " " + System.nanoTime());
  }

  /** Returns the appended IDs. A pipeline or a transaction appends two. */
  private List<String> append(int thread, String id) {
    switch (thread % 4) {
      case 0 -> client.rpush(KEY, id);
      case 1 -> client.eval(SCRIPT, List.of(KEY), List.of(id));
      case 2 -> {
        try (AbstractPipeline pipeline = client.pipelined()) {
          return appendTwo(pipeline, pipeline::sync, id);
        }
      }
      default -> {
        try (AbstractTransaction transaction = client.multi()) {
          return appendTwo(transaction, transaction::exec, id);
        }
      }
    }
    return List.of(id);
  }

  private static List<String> appendTwo(PipeliningBase batch, Runnable send, String id) {
    List<String> ids = List.of(id, id + "+");
    List<Response<Long>> replies = ids.stream().map(each -> batch.rpush(KEY, each)).toList();
    send.run();
    replies.forEach(Response::get); // It throws if the server rejected the command.
    return ids;
  }
}
