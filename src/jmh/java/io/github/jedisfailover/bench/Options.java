package io.github.jedisfailover.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The command line of a network benchmark, which consists of names and their values. */
record Options(List<String> arguments) {
  /** Throws if the arguments have a name that is not known, or a name without a value. */
  static Options parse(String[] arguments, String... known) {
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length || !List.of(known).contains(arguments[i])) {
        throw new IllegalArgumentException(
            "Expected one of " + List.of(known) + " with a value, but found " + arguments[i]);
      }
    }
    return new Options(List.of(arguments));
  }

  /** Returns the values of an option that may be repeated. */
  List<String> all(String name) {
    return IntStream.iterate(0, i -> i < arguments.size(), i -> i + 2)
        .filter(i -> arguments.get(i).equals(name))
        .mapToObj(i -> arguments.get(i + 1))
        .toList();
  }

  List<String> list(String name, String otherwise) {
    return List.of(text(name, otherwise).split(","));
  }

  int number(String name, int otherwise) {
    return Integer.parseInt(text(name, Integer.toString(otherwise)));
  }

  List<Integer> numbers(String name, String otherwise) {
    return list(name, otherwise).stream().map(Integer::valueOf).toList();
  }

  Path jdk() {
    return Path.of(text("--jdk", System.getProperty("java.home")));
  }

  private String text(String name, String otherwise) {
    return all(name).stream().findFirst().orElse(otherwise);
  }
}
