package io.github.jedisfailover.internal.program.sentinel.conf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.listener.acl.CommandCatalog;
import io.github.jedisfailover.internal.monitor.listener.acl.CommandSpec;
import io.github.jedisfailover.internal.program.sentinel.conf.option.OptionTable;
import io.github.jedisfailover.internal.program.sentinel.conf.option.PlainOption;
import io.github.jedisfailover.internal.program.sentinel.conf.option.UncheckedSurroundings;
import io.github.jedisfailover.testsupport.CompatibilityPage;
import io.github.jedisfailover.testsupport.CompatibilityPage.Row;
import io.github.jedisfailover.testsupport.ReportedEvents;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The page that tells what of Sentinel is there says what the code says, both ways. It stands in
 * this package for the table of options.
 */
class CompatibilityTableTest {
  private static final Path INTERNAL = Path.of("src/main/java/io/github/jedisfailover/internal");
  private static final Path DEPARTURES = Path.of("src/test/resources/sentinel/departures.txt");
  private static final String COMMANDS = "Commands";
  private static final String LINES = "Sentinel directives";
  private static final String OPTIONS = "Redis options";
  private static final String SAME = "same";
  private static final String IF_EMBEDDED = "different if embedded";
  private static final String NOT_SUPPORTED = "not supported";

  private final CompatibilityPage page = CompatibilityPage.read();

  private static Stream<String> matches(Path file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map((MatchResult m) -> m.group(1))
        .toList()
        .stream();
  }

  @Test
  void everyRowHasAStateAndSaysHowOrWhy() {
    assertThat(page.rows()).hasSizeGreaterThan(80);
    for (Row row : CompatibilityPage.differences().rows()) {
      assertThat(row.state())
          .as("%s", row.names())
          .isIn("different", IF_EMBEDDED, "extension", NOT_SUPPORTED);
      assertThat(row.how()).as("%s is %s", row.names(), row.state()).hasSizeGreaterThan(20);
    }
    assertThat(CompatibilityPage.unchanged().rows()).extracting(Row::state).containsOnly(SAME);
  }

  /** What a Sentinel does not know is served by the table of commands beside the catalogue. */
  @Test
  void commandsAreThoseOfTheCatalogueAndTheFewMore() throws IOException {
    Set<String> served =
        CommandCatalog.all().stream().map(CommandSpec::name).collect(Collectors.toSet());
    matches(
            INTERNAL.resolve("monitor/listener/commands/CommandTable.java"),
            "new CommandSpec\\(\\s*\"([a-z|-]+)\"")
        .forEach(extra -> assertThat(served.add(extra)).as(extra).isTrue());
    Set<String> told =
        page.byName(COMMANDS).keySet().stream()
            .map(name -> name.toLowerCase(Locale.ROOT).replace(' ', '|'))
            .collect(Collectors.toSet());
    assertThat(told).isEqualTo(served);
  }

  /** The list of replies that differ and this page cannot contradict each other. */
  @Test
  void everyDepartureOfTheRepliesIsTold() throws IOException {
    Map<String, Row> commands = page.byName(COMMANDS);
    List<String> departures =
        Files.readAllLines(DEPARTURES).stream()
            .filter(l -> !l.isBlank() && !l.startsWith("#"))
            .toList();
    assertThat(departures).isNotEmpty();
    for (String line : departures) {
      List<Row> asked =
          Arrays.stream(line.substring(line.indexOf('|') + 1, line.indexOf(" => ")).split(" ;; "))
              .map(request -> row(commands, request.strip().toUpperCase(Locale.ROOT)))
              .toList();
      if (line.startsWith("embedded")) {
        assertThat(asked)
            .as(line)
            .anyMatch(r -> !r.state().equals(SAME) && r.how().contains("An embedded monitor"));
      } else {
        assertThat(asked).as(line).anyMatch(r -> !Set.of(SAME, IF_EMBEDDED).contains(r.state()));
      }
    }
  }

  private static Row row(Map<String, Row> commands, String request) {
    String[] words = request.split(" ");
    String two = words.length > 1 ? words[0] + " " + words[1] : words[0];
    Row none = new Row(List.of(request), List.of(request, SAME, ""));
    return commands.getOrDefault(two, commands.getOrDefault(words[0], none));
  }

  @Test
  void eventsAndTheirLevelsAreThoseThatTheCoreReports() {
    Map<String, String> told = new TreeMap<>();
    page.byName("Events").forEach((name, row) -> told.put(name, row.cells().get(1)));
    Set<String> missing =
        page.byName("Events").entrySet().stream()
            .filter(e -> e.getValue().state().equals(NOT_SUPPORTED))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    Map<String, String> reported = ReportedEvents.read();
    assertThat(reported)
        .as("not supported, but reported")
        .doesNotContainKeys(missing.toArray(new String[0]));
    told.keySet().removeAll(missing);
    assertThat(told).isEqualTo(reported);
  }

  @Test
  void sentinelLinesAreThoseThatTheReaderKnows() throws IOException {
    Set<String> known =
        Stream.concat(
                matches(
                    INTERNAL.resolve("program/sentinel/conf/SentinelLines.java"),
                    "\"([a-z-]+)/\\d\""),
                Arrays.stream(MasterOption.values())
                    .filter(MasterOption::isInFile)
                    .map(MasterOption::wireName))
            .collect(Collectors.toSet());
    assertThat(page.byName(LINES).keySet()).isEqualTo(known);
  }

  @Test
  void optionsAreThoseThatTheReaderKnows() {
    Set<String> known = new LinkedHashSet<>();
    for (PlainOption option : OptionTable.all()) {
      known.add(option.name());
      option.alias().ifPresent(known::add);
    }
    Set<String> more = new LinkedHashSet<>(page.byName(OPTIONS).keySet());
    assertThat(more).containsAll(known);
    more.removeAll(known);
    // What the reader takes without the table: these, and nothing else that the page tells of.
    Map<String, String> samples =
        Map.of(
            "user", "user bob on",
            "include", "include more.conf",
            "loadmodule", "loadmodule x.so",
            "rename-command", "rename-command PING P",
            "list-max-ziplist-entries", "list-max-ziplist-entries 1",
            "list-max-ziplist-value", "list-max-ziplist-value 1",
            "lua-replicate-commands", "lua-replicate-commands yes");
    assertThat(more).isEqualTo(samples.keySet());
    samples
        .values()
        .forEach(
            line ->
                assertThatCode(() -> ConfReader.read(line, "", new UncheckedSurroundings("/d")))
                    .as(line)
                    .doesNotThrowAnyException());
  }

  @Test
  void periodsHaveTheseDefaults() {
    Map<String, String> told = new TreeMap<>();
    page.byName("Periods").forEach((name, row) -> told.put(name, row.cells().get(1)));
    Map<String, String> defaults =
        Arrays.stream(Period.values())
            .collect(Collectors.toMap(Period::wireName, p -> Long.toString(p.defaultMillis())));
    assertThat(told).isEqualTo(defaults);
  }

  @Test
  void fixedFiguresHaveTheseValues() throws IOException {
    Map<String, Long> documented = new TreeMap<>();
    page.byName("Fixed limits")
        .forEach((name, row) -> documented.put(name, Long.valueOf(row.cells().get(1))));
    assertThat(documented)
        .isEqualTo(
            Map.ofEntries(
                Map.entry("Queued scripts", hidden("ScriptQueue", "MAX_QUEUE")),
                Map.entry("Running scripts", hidden("ScriptQueue", "MAX_RUNNING")),
                Map.entry("Runs of one script", hidden("ScriptQueue", "MAX_RUNS")),
                Map.entry("Event payload, characters", hidden("CoreState", "MAX_PAYLOAD")),
                Map.entry("INFO period for replicas in trouble, ms", Times.INFO_PERIOD_IN_TROUBLE),
                Map.entry("ID length", (long) GlobalConf.ID_LENGTH),
                Map.entry(
                    "Exit status of a simulated crash", (long) Order.SimulateFailure.EXIT_STATUS),
                Map.entry("Timer interval, ms", SentinelCore.TICK_MILLIS),
                Map.entry("Delay between candidates, ms", hidden("Times", "STAGGER")),
                Map.entry("Queued commands per connection", hidden("LinkQueue", "MAX_KINDS")),
                Map.entry(
                    "Channel names per connection, bytes", hidden("Subscriptions", "MAX_BYTES"))));
  }

  /** Reads a constant from the source, because this package cannot access it. */
  private static long hidden(String type, String constant) throws IOException {
    List<String> values = matches(file(type), " " + constant + " = ([\\d_]+);").toList();
    assertThat(values).as("%s in %s", constant, type).hasSize(1);
    return Long.parseLong(values.get(0).replace("_", ""));
  }

  private static Path file(String type) throws IOException {
    try (Stream<Path> files = Files.walk(INTERNAL)) {
      return files.filter(f -> f.endsWith(type + ".java")).findFirst().orElseThrow();
    }
  }

  @Test
  void rulesAreTheSwitchesOfDepartures() {
    assertThat(page.byName("Failover rules").keySet())
        .containsExactlyInAnyOrder(
            Arrays.stream(Departures.class.getRecordComponents())
                .map(RecordComponent::getName)
                .toArray(String[]::new));
  }
}
