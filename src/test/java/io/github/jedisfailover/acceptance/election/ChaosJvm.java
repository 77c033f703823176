package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.acceptance.election.ChaosApplication.Status;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.ServingJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One instance of {@link ChaosApplication}. A new JVM can take the place of one that was killed.
 */
final class ChaosJvm implements AutoCloseable {
  private final String name;
  private final OptionalInt groupId;
  private final String nodes;
  private final Path logs;
  private final Consumer<ChaosWrite> writes;
  private final ChaosCounter counter;
  private final AtomicLong acknowledgedBegin = new AtomicLong(System.nanoTime());
  private final AtomicLong absentRetries = new AtomicLong();
  private final List<ChaosLoss> losses = new CopyOnWriteArrayList<>();
  private ServingJvm jvm;
  private int starts;
  private boolean killed = true;
  private boolean frozen;

  /**
   * Starts nothing.
   *
   * @param groupId lets a partition select the JVM's packets, and needs root
   * @param writes receives each write, on another thread
   */
  ChaosJvm(
      String name,
      OptionalInt groupId,
      RedisGroup group,
      Path logs,
      Consumer<ChaosWrite> writes,
      ChaosCounter counter) {
    this.counter = counter;
    this.name = name;
    this.groupId = groupId;
    this.logs = logs;
    this.writes = writes;
    nodes = group.nodes().stream().map(RedisNode::toString).collect(Collectors.joining(","));
  }

  /** Starts a new JVM unless there is one, and does not wait for it. */
  void start() {
    if (!killed) {
      return;
    }
    starts++;
    List<String> launcher = new ArrayList<>();
    groupId.ifPresent(
        id -> launcher.addAll(List.of("setpriv", "--regid", "" + id, "--clear-groups")));
    launcher.addAll(
        ServingJvm.java(
            "-Dha.log=" + System.getProperty("ha.log", "INFO"),
            "-Dchaos.consistency=" + ChaosApplication.CONSISTENCY,
            "-Dchaos.durability=" + ChaosApplication.DURABILITY.name()));
    List<String> arguments = List.of(toString(), nodes);
    Path log = logs.resolve(this + ".log");
    jvm = new ServingJvm(launcher, ChaosApplication.class, arguments, log, this::note);
    killed = false;
  }

  private void note(String line) {
    if (ChaosApplication.ABSENT.equals(line)) {
      absentRetries.incrementAndGet();
      return;
    }
    if (line.startsWith(ChaosCounter.PREFIX)) {
      counter.note(toString(), line);
      return;
    }
    if (line.startsWith(ChaosLoss.PREFIX)) {
      losses.add(ChaosLoss.parse(line));
      return;
    }
    ChaosWrite write = ChaosWrite.parse(line);
    writes.accept(write);
    if (write.isAcknowledged()) {
      acknowledgedBegin.accumulateAndGet(write.beginNanos(), Math::max);
    }
  }

  /** Whether a write that began after this {@link System#nanoTime()} was acknowledged. */
  boolean hasWrittenSince(long nanos) {
    return acknowledgedBegin.get() > nanos;
  }

  Status status() {
    return Status.parse(jvm.request("status"));
  }

  /** Whether the JVM was neither killed nor frozen. */
  boolean isRunning() {
    return !killed && !frozen;
  }

  int groupId() {
    return groupId.orElseThrow();
  }

  long absentRetries() {
    return absentRetries.get();
  }

  /** Returns the proven reports of this JVM and of those that it has replaced. */
  List<ChaosLoss> losses() {
    return List.copyOf(losses);
  }

  int starts() {
    return starts;
  }

  void freeze() {
    jvm.freeze();
    frozen = true;
  }

  void thaw() {
    jvm.thaw();
    frozen = false;
  }

  void kill() {
    if (!killed) {
      jvm.close();
    }
    killed = true;
    frozen = false;
  }

  @Override
  public void close() {
    kill();
  }

  @Override
  public String toString() {
    return name + starts;
  }
}
