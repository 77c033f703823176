package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A voter's stored state, parsed by the rules of the release. The release does not start if the
 * header differs, a line is unknown or the checksum is wrong.
 *
 * @param lines the lines between the header and the checksum
 */
record StateFile(List<String> lines) {
  private static final String NAME = "monitor.state";
  private static final String FIRST = "# jedis-failover monitor state 1\n";
  private static final String LAST = "# crc32 ";
  private static final Pattern GLOBAL = Pattern.compile("sentinel (myid \\S+|current-epoch \\d+)");
  private static final Pattern GROUP = Pattern.compile("sentinel monitor (\\S+) \\S+ \\d+");
  private static final Pattern OF_GROUP =
      Pattern.compile(
          "sentinel (?:(?:config|leader)-epoch (\\S+) \\d+"
              + "|known-replica (\\S+) \\S+ \\d+"
              + "|known-sentinel (\\S+) \\S+ \\d+ \\S+)");

  /**
   * @throws IllegalStateException if the released version would reject the file
   */
  static StateFile read(Path directory) throws IOException {
    String text = Files.readString(directory.resolve(NAME));
    int last = text.lastIndexOf(LAST);
    if (!text.startsWith(FIRST) || last < 0) {
      throw new IllegalStateException("no state of format 1:\n" + text);
    }
    String body = text.substring(0, last);
    if (!text.equals(signed(body))) {
      throw new IllegalStateException("not the checksum of its lines:\n" + text);
    }
    List<String> lines = body.substring(FIRST.length()).lines().toList();
    Set<String> groups = new HashSet<>();
    for (String line : lines) {
      if (!isKnown(line, groups)) {
        throw new IllegalStateException("the released version does not know '" + line + "'");
      }
    }
    return new StateFile(lines);
  }

  /** Lines of a group follow the one that names its master. */
  private static boolean isKnown(String line, Set<String> groups) {
    Matcher group = GROUP.matcher(line);
    if (group.matches()) {
      return groups.add(group.group(1));
    }
    Matcher ofGroup = OF_GROUP.matcher(line);
    return GLOBAL.matcher(line).matches()
        || ofGroup.matches() && groups.stream().anyMatch(g -> line.contains(" " + g + " "));
  }

  private static String signed(String body) {
    CRC32 checksum = new CRC32();
    checksum.update(body.getBytes(UTF_8));
    return body + LAST + String.format("%08x", checksum.getValue()) + "\n";
  }

  StateFile at(Moved moved) {
    return new StateFile(lines.stream().map(moved::text).toList());
  }

  /** Writes the file in the released format. */
  void write(Path directory) throws IOException {
    Files.writeString(directory.resolve(NAME), signed(FIRST + String.join("\n", lines) + "\n"));
  }

  /** The lines that begin with one of these words after {@code sentinel}. */
  List<String> lines(String... options) {
    return lines.stream()
        .filter(line -> List.of(options).contains(line.split(" ")[1]))
        .sorted()
        .toList();
  }
}
