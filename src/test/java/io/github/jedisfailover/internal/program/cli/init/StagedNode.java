package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node from the output of {@code init}, with all system paths moved below {@code root}. The test
 * runs the units' commands in place of systemd, and all files belong to the test's user.
 */
final class StagedNode {
  private final Shell shell;
  private final Path root;
  private final String server;
  private final int port;
  private Shell.Job job;

  StagedNode(Shell shell, Path root, String server, int port) {
    this.shell = shell;
    this.root = root;
    this.server = server;
    this.port = port;
  }

  /** Runs {@code init} from the packaged jar, which writes to {@code root/shop}. */
  static String init(Shell shell, Path root, String options) throws IOException {
    shell.stub("java", "PATH=${PATH#*:} exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \"$@\"");
    shell.stub("id", "echo 0");
    shell.stub(
        "systemctl",
        """
        case $1 in
          is-active) [ -e active ] ;;
          show) cat main-pid ;;
          show-environment) echo "PATH=$(cat unit-path || echo "$PATH")" ;;
          *) echo systemctl "$@" ;;
        esac
        """);
    shell.stub("setpriv", "shift 5; PATH=${PATH#*:} exec setpriv \"$@\"");
    shell.stub(
        "install",
        """
        while (($#)); do case $1 in -o | -g) shift ;; *) kept+=("$1") ;; esac; shift; done
        PATH=${PATH#*:} exec install "${kept[@]}"
        """);
    String steps =
        shell.run("java -jar '" + Printed.jar().toAbsolutePath() + "' init --name shop " + options);
    try (Stream<Path> paths = Files.walk(root.resolve("shop"))) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        if (!file.toString().matches(".*\\.(jar|crt|key)")) {
          Files.writeString(
              file, Files.readString(file).replaceAll("/(etc|var/lib|usr/local)/", root + "$0"));
        }
      }
    }
    return steps;
  }

  Path file(String name) {
    return root.resolve("etc/jedis-failover/shop-" + port).resolve(name);
  }

  void install() throws IOException {
    Shell.Job script =
        shell
            .start("sh shop/*+" + port + "/install.sh --no-monitor")
            .prints("enable --now " + server + "-shop-" + port + ".service");
    start();
    assertThat(script.ends(0)).endsWith("is running.").doesNotContain("mask");
  }

  /** Runs the installer of this running node as if on a host that has none of its files. */
  String installElsewhere() throws IOException {
    shell.run(
        "cp -r shop/*+%s copy; sed -i 's|%s/|&elsewhere/|g' copy/install.sh".formatted(port, root));
    String output = shell.start("sh copy/install.sh --no-monitor").ends(1);
    assertThat(root.resolve("elsewhere")).doesNotExist();
    return output;
  }

  /** Returns the command of a unit, with its environment. */
  String command(String unit) throws IOException {
    return "exec env " + settings(unit, "Environment|ExecStart");
  }

  private String settings(String unit, String names) throws IOException {
    return Files.readAllLines(
            root.resolve("etc/systemd/system/" + unit + "-shop-" + port + ".service"))
        .stream()
        .filter(line -> line.matches("(" + names + ")=.*"))
        .map(line -> line.split("=", 2)[1])
        .collect(Collectors.joining(" "));
  }

  void start() throws IOException {
    job = shell.start(command(server)).prints("Ready to accept connections");
  }

  void stop() throws IOException {
    shell.run(
        "MAINPID=" + job.process().pid() + " " + settings(server, "ExecStop").replace("$$", "$"));
    job.ends(0);
  }

  Shell.Job job() {
    return job;
  }

  String admin(String arguments) throws IOException {
    return shell.run("usr/local/sbin/jedis-failover-shop-" + port + " " + arguments);
  }

  String redis(String command) throws IOException {
    return admin("redis-cli " + command);
  }
}
