package io.github.jedisfailover.released;

import io.github.jedisfailover.samples.dropin.Settings;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each program of {@code samples/drop-in} on a new group, and prints its replies. */
public final class DropInMain {
  /** Starts the output line of each program. */
  static final String REPLIES = "replies ";

  private static final int MAX_TOTAL = 50;

  private DropInMain() {}

  /**
   * @param args the directory with the class files of the programs
   */
  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      RedisNode master = group.master();
      try (LocalMonitors monitors = LocalMonitors.start(servers, group, Duration.ofSeconds(30))) {
        monitors.awaitAgreement(group, master);
        Settings settings =
            new Settings(
                master.address().host(),
                master.port(),
                texts(monitors.addresses()),
                texts(List.of(group.addresses())),
                monitors.observer(),
                MAX_TOTAL);
        for (String name : programs(Path.of(args[0]))) {
          master.command("FLUSHALL");
          Class<?> program = Class.forName(Settings.class.getPackageName() + "." + name);
          Object replies = program.getMethod("run", Settings.class).invoke(null, settings);
          System.out.println(REPLIES + name + " " + replies);
        }
      }
    }
  }

  private static List<String> programs(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString().replace(".class", ""))
          .filter(name -> name.endsWith("Program"))
          .sorted()
          .toList();
    }
  }

  private static Set<String> texts(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.toSet());
  }
}
