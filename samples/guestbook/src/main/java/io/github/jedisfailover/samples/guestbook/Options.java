package io.github.jedisfailover.samples.guestbook;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the command line asks for.
 *
 * @param host where the page is served
 * @param port of the page; empty: 8080, or any other if that is taken
 * @param downAfterMillis silence after which a monitor calls a node down
 * @param async whether a write is acknowledged before a replica has it
 * @param election whether the Redis nodes elect the client's monitor, instead of three voters
 */
record Options(
    String host, Optional<Integer> port, int downAfterMillis, boolean async, boolean election) {
  static final String USAGE =
      """
      options: --host HOST         bind address (default 127.0.0.1, this machine only)
               --port N            HTTP port (default 8080, or a free port)
               --down-after-ms N   mark a node as down after N ms without a reply (default 1000)
               --async             acknowledge a write before a replica has it
               --voters            use three voting monitors instead of node election
      """;

  static Options parse(String[] args) {
    if (List.of(args).containsAll(List.of("--election", "--voters"))) {
      throw new IllegalArgumentException("--election and --voters exclude each other");
    }
    Options options =
        new Options(
            "127.0.0.1",
            Optional.empty(),
            1_000,
            List.of(args).contains("--async"),
            !List.of(args).contains("--voters"));
    List<String> pairs =
        Stream.of(args).filter(word -> !word.matches("--async|--election|--voters")).toList();
    for (int i = 0; i < pairs.size(); i += 2) {
      String value = i + 1 < pairs.size() ? pairs.get(i + 1) : "";
      options = options.with(pairs.get(i), value);
    }
    return options;
  }

  private Options with(String name, String value) {
    return switch (name) {
      case "--host" -> new Options(value, port, downAfterMillis, async, election);
      case "--port" ->
          new Options(
              host, Optional.of(number(name, value, 1, 65_535)), downAfterMillis, async, election);
      case "--down-after-ms" ->
          new Options(host, port, number(name, value, 100, 60_000), async, election);
      default -> throw new IllegalArgumentException("unknown option " + name);
    };
  }

  private static int number(String name, String value, int least, int most) {
    if (value.matches("\\d{1,6}")
        && Integer.parseInt(value) >= least
        && Integer.parseInt(value) <= most) {
      return Integer.parseInt(value);
    }
    throw new IllegalArgumentException(
        name + " must be " + least + ".." + most + ", was '" + value + "'");
  }
}
