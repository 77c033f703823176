package io.github.jedisfailover.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An isolated network in which examples with fixed addresses, names and ports run unchanged. Each
 * {@link TinyHost} has its own addresses, host name, {@code /etc/hosts} and {@code /var/lib}. It
 * needs Linux, root, {@code unshare}, {@code nsenter} and {@code ip}.
 *
 * <p>All its processes exit when the network is closed or this JVM is killed. The first process is
 * the init process of the others, and exits when its pipe to this JVM closes.
 */
final class TinyNetwork implements AutoCloseable {
  private static final String READY = "ready";

  private final Process outer;
  private final long init;
  private final List<TinyHost> hosts = new ArrayList<>();

  private TinyNetwork(Process outer, long init) {
    this.outer = outer;
    this.init = init;
  }

  static TinyNetwork open() throws IOException {
    Process outer =
        holder(
            List.of(
                "unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"),
            "ip link set lo up && ip link add br0 type bridge && ip link set br0 up");
    return new TinyNetwork(outer, innermost(outer));
  }

  /** Returns why this machine cannot create a network, or an empty string if it can. */
  static String missing() {
    try (TinyNetwork probe = open()) {
      probe.host("probe", "10.0.0.1");
      return "";
    } catch (IOException | IllegalStateException e) {
      return "needs Linux, root, unshare, nsenter and ip: " + e.getMessage();
    }
  }

  /**
   * Adds a host that can reach the other hosts.
   *
   * @param address an address in 10.0.0.0/8
   */
  TinyHost host(String name, String address) throws IOException {
    List<String> command = new ArrayList<>(entering(init, "net", "mount", "pid"));
    command.addAll(List.of("unshare", "--net", "--mount", "--uts"));
    Process process = holder(command, "hostname " + name + " && ip link set lo up");
    long pid = innermost(process);
    String link = "v" + hosts.size();
    run(
        entering(init, "net"),
        "ip link add "
            + link
            + " type veth peer name eth0 netns "
            + pid
            + " && ip link set "
            + link
            + " master br0 up");
    TinyHost host = new TinyHost(pid, address);
    host.sh("ip addr add " + address + "/8 dev eth0 && ip link set eth0 up");
    hosts.add(host);
    return host;
  }

  /** Starts an idle process that keeps its namespaces alive until its standard input is closed. */
  private static Process holder(List<String> prefix, String preparation) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of("sh", "-c", preparation + " && echo " + READY + " && exec cat"));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (!READY.equals(line)) {
      process.destroyForcibly();
      throw new IllegalStateException(command + ": " + line);
    }
    return process;
  }

  /** Returns the ID of the holder, which may be a child of {@code unshare} or {@code nsenter}. */
  private static long innermost(Process process) {
    return Stream.iterate(
            process.toHandle(), p -> p != null, p -> p.children().findFirst().orElse(null))
        .reduce((outer, inner) -> inner)
        .orElseThrow()
        .pid();
  }

  static List<String> entering(long pid, String... spaces) {
    List<String> command = new ArrayList<>(List.of("nsenter", "--target", "" + pid));
    for (String space : spaces) {
      command.add("--" + space);
    }
    return command;
  }

  /** Runs a script and returns its output. */
  static String run(List<String> prefix, String script) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of("sh", "-c", script));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IllegalStateException(script + ": " + said.strip());
    }
    return said;
  }

  @Override
  public void close() {
    try {
      outer.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      outer.destroyForcibly().onExit().join();
    }
  }
}
