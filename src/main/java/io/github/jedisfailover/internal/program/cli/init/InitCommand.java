package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the files of a group, and prints the remaining steps. */
@NullMarked
@Command(
    name = "init",
    description = {
      "Writes the files for a new group, and prints the steps that install them.",
      "These are the servers' settings, ACL users with random passwords, systemd units",
      "and the application's settings. It contacts no server and overwrites no file."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Examples:",
      "  jedis-failover init --name shop --nodes redis-0,redis-1,redis-2 --tls certs",
      "  jedis-failover init --existing"
    })
public final class InitCommand implements Callable<Integer> {

  private final CliEnvironment around;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the group, which no other group may use.")
  private @Nullable String name;

  @Option(
      names = {"-n", "--nodes"},
      paramLabel = "HOST:PORT,...",
      description = "At least three servers (default port: 6379).")
  private @Nullable List<String> nodes;

  @Option(
      names = "--tls",
      paramLabel = "DIRECTORY",
      description =
          "Use TLS with these PEM files: ca.crt, HOST.crt and HOST.key for each host, and app.crt and app.key. tls.crt and tls.key replace any missing pair.")
  private @Nullable Path tls;

  @Option(
      names = "--output",
      paramLabel = "DIRECTORY",
      description =
          "A new or empty directory (default: the group's name, or state-file with --existing).")
  private @Nullable Path output;

  @Option(
      names = "--maxmemory",
      paramLabel = "SIZE",
      description = "Memory limit of each server (default: 512mb).")
  private @Nullable String maxmemory;

  @Option(names = "--server", paramLabel = "PRODUCT", description = "redis (default) or valkey.")
  private String product = "redis";

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS,...",
      description =
          "Where all servers listen, or one address for each node (default: a node's IP address, or all interfaces if it has a host name).")
  private @Nullable String bind;

  @Option(
      names = "--http-bind",
      paramLabel = "ADDRESS,...",
      description =
          "Where all monitors serve metrics, or one address for each node. The port is the node's plus 3000 (default: 127.0.0.1).")
  private @Nullable String httpBind;

  @Option(
      names = "--channels",
      paramLabel = "PATTERN,...",
      description =
          "The application's Pub/Sub channels besides app:*. List each PSUBSCRIBE pattern exactly.")
  private @Nullable List<String> channels;

  @Option(
      names = "--proxy",
      paramLabel = "ADDRESS:PORT",
      description =
          "Also write the files of an HAProxy that listens there and leads to the master, for programs that take only a host and a port.")
  private @Nullable String proxy;

  @Option(
      names = "--users",
      paramLabel = "FILE",
      description = "Reuse the group's users.acl and its passwords, to add or replace a host.")
  private @Nullable Path users;

  @Option(
      names = "--existing",
      description =
          "Write only the start script and a systemd drop-in, which move a running group to state files.")
  private boolean existing;

  public InitCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() throws IOException, URISyntaxException {
    String server = product.toLowerCase(Locale.ROOT);
    if (!server.matches("redis|valkey")) {
      throw new IllegalArgumentException("--server must be redis or valkey" + Shown.was(product));
    }
    around.terminal().out().print(existing ? writeForExisting(server) : write(plan(server)));
    around.terminal().out().flush();
    return Exit.FINE;
  }

  private GroupPlan plan(String server) {
    if (name == null || nodes == null) {
      throw new IllegalArgumentException(
          "init needs --name and --nodes, or --existing for a running group.");
    }
    List<NodeAddress> members =
        nodes.stream().flatMap(InitCommand::items).map(item -> address("--nodes", item)).toList();
    return new GroupPlan(
        name,
        members,
        server,
        Objects.requireNonNullElse(maxmemory, "512mb"),
        new BindAddresses(
            members,
            bind == null ? List.of() : addresses("--bind", bind),
            addresses("--http-bind", Objects.requireNonNullElse(httpBind, "127.0.0.1"))),
        tls != null,
        channels == null
            ? AppChannels.NONE
            : new AppChannels(channels.stream().flatMap(InitCommand::items).distinct().toList()),
        Optional.ofNullable(proxy).map(text -> address("--proxy", text)));
  }

  /** An unset shell variable must not open all interfaces. */
  private static List<String> addresses(String option, String list) {
    List<String> addresses = items(list).toList();
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException(option + " must have IP addresses" + Shown.was(list));
    }
    return addresses;
  }

  private static Stream<String> items(String list) {
    return Stream.of(list.split(",")).map(String::strip).filter(item -> !item.isEmpty());
  }

  private static NodeAddress address(String option, String text) {
    if (text.matches("[^\\[/@]*:[^/@]*:[^@]*")) {
      throw new IllegalArgumentException(option + " must have IPv6 addresses in brackets");
    }
    return Addresses.parseEntry(option, text, Addresses::node);
  }

  private String write(GroupPlan plan) throws IOException, URISyntaxException {
    Map<String, byte[]> files =
        encoded(
            users == null
                ? GroupFiles.of(plan, user -> Entropy.id())
                : GroupFiles.withUsers(plan, UsersFile.read(users)));
    if (tls != null) {
      files.putAll(encoded(CertificateFiles.of(plan, tls)));
    }
    Path jar =
        Path.of(InitCommand.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    boolean hasJar = Files.isRegularFile(jar);
    if (hasJar) {
      byte[] content = Files.readAllBytes(jar);
      plan.nodes()
          .forEach(node -> files.put(plan.directory(node) + "/jedis-failover-cli.jar", content));
    }
    Path directory = output == null ? Path.of(plan.name()) : output;
    OutputDirectory.write(directory, files);
    return NextSteps.of(plan, directory, hasJar, users == null);
  }

  private String writeForExisting(String server) {
    if (Stream.of(name, nodes, tls, maxmemory, bind, httpBind, channels, proxy, users)
        .anyMatch(Objects::nonNull)) {
      throw new IllegalArgumentException(
          "--existing keeps the servers' settings, so it accepts only --server and --output.");
    }
    Path directory = output == null ? Path.of("state-file") : output;
    OutputDirectory.write(directory, encoded(GroupFiles.forExistingServers(server)));
    return NextSteps.forExistingServers(server, directory);
  }

  private static Map<String, byte[]> encoded(Map<String, String> texts) {
    Map<String, byte[]> files = new TreeMap<>();
    texts.forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
    return files;
  }
}
