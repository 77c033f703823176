package io.github.jedisfailover.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A host of a {@link TinyNetwork}.
 *
 * @param pid the ID of the process that holds the host's namespaces
 */
record TinyHost(long pid, String address) {
  private static final String[] ALL = {"net", "mount", "uts", "pid"};

  /** Runs a script on this host, waits for it to exit and returns its output. */
  String sh(String script) throws IOException {
    return TinyNetwork.run(TinyNetwork.entering(pid, ALL), script);
  }

  /** Bind-mounts a file or directory of the test. Only this host sees the mount. */
  TinyHost mount(Path ours, String there) throws IOException {
    sh("mount --bind " + ours.toAbsolutePath() + " " + there);
    return this;
  }

  /**
   * Starts a program on this host.
   *
   * @param log the test's directory for the program's output
   * @param directory the working directory on the host
   */
  TinyProgram start(
      Path log, String directory, Map<String, String> environment, List<String> command)
      throws IOException {
    List<String> all = new ArrayList<>(TinyNetwork.entering(pid, ALL));
    all.addAll(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", directory));
    all.addAll(command);
    Path output = Files.createTempFile(log, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    return new TinyProgram(process, output);
  }
}
