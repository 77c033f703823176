package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Spelling;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** What somebody may have meant who wrote a name that does not exist. */
final class NearestName {
  /** Names that other Redis clients and the Java builders use, in plain spelling. */
  private static final Map<String, List<String>> SYNONYMS =
      Map.ofEntries(
          Map.entry("voters", List.of("monitors")),
          Map.entry("username", List.of("user")),
          Map.entry("ssl", List.of("tls")),
          Map.entry("sslenabled", List.of("tls")),
          Map.entry("db", List.of("database")),
          Map.entry("timeout", List.of("socketTimeout", "connectionTimeout", "callTimeout")),
          Map.entry("url", List.of("uri")),
          Map.entry("host", List.of("nodes")),
          Map.entry("hosts", List.of("nodes")),
          Map.entry("port", List.of("nodes")),
          Map.entry("master", List.of("masterName")),
          Map.entry("sentinelmasterid", List.of("masterName")),
          Map.entry("downaftermilliseconds", List.of("downAfter")));

  private NearestName() {}

  /**
   * The meanings of a synonym, else the names that end in it, else the name with the fewest wrong
   * letters; empty if more than a third of them is wrong.
   */
  static List<String> to(String written, Collection<String> names) {
    if (SYNONYMS.containsKey(plain(written))) {
      return SYNONYMS.get(plain(written));
    }
    List<String> nested =
        names.stream()
            .filter(n -> Spelling.plain(n).endsWith("." + Spelling.plain(written)))
            .toList();
    if (!nested.isEmpty() && names.stream().noneMatch(n -> distance(written, n) == 0)) {
      return nested;
    }
    int most = Math.max(2, written.length() / 3);
    return names.stream()
        .filter(n -> distance(written, n) <= most)
        .min(Comparator.comparingInt((String n) -> distance(written, n)).thenComparing(n -> n))
        .stream()
        .toList();
  }

  /** Letters to insert, remove or replace; case and separators cost nothing. */
  private static int distance(String written, String name) {
    String a = plain(written);
    String b = plain(name);
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }

  private static String plain(String name) {
    return Spelling.plain(name).replace(".", "");
  }
}
