package io.github.jedisfailover.internal.program.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SettingSourcesTest {
  private static final String YAML =
      """
      # The application's file.
      spring.profiles.include: [{a: b}]
      jedis-failover:
        enabled: true
        reactive: true
        cacheable-fallback: true
        compatibility: jedis
        nodes:
          - a:1
          - b:2
        password: 0123
        master-name: ${GROUP:größe}
        address-map: {"a:1": "c:3"}
        listener:
          require-pass: ${PORT_PASSWORD}   # a comment
      """;
  private static final String PROPERTIES =
      """
      # A path such as C:\\Users
      nodes = a:1,\\
          b:2
      password=0123\s
      masterName: größe
      ADDRESS_MAP=a\\:1=c\\:3
      listener.requirePass=${PORT_PASSWORD}
      """;

  private final Path directory;

  SettingSourcesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void filesAreReadAsEditorsSaveThem(Charset charset) throws IOException {
    for (Map.Entry<String, String> file : Map.of("a.YML", YAML, "a.conf", PROPERTIES).entrySet()) {
      for (String text :
          List.of(file.getValue(), "\uFEFF" + file.getValue().replace("\n", "\r\n"))) {
        Path saved = Files.writeString(directory.resolve(file.getKey()), text, charset);

        assertThat(SettingsFile.read(saved, Map.of("PORT_PASSWORD", "$1\\")))
            .isEqualTo(
                Map.of(
                    "nodes", "a:1,b:2",
                    "password", "0123",
                    "masterName", "größe",
                    "addressMap", "a:1=c:3",
                    "listener.requirePass", "$1\\"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "compatibility=lettuce, default, default",
    "compatibility=${DRIVER:Lettuce};user=app, app, default",
    "compatibility=lettuce;uri=redis://app:old@host, app, default",
    "compatibility=jedis, ,"
  })
  void aPasswordAfterLettuceBelongsToTheDefaultUser(String lines, String user, String monitorUser)
      throws IOException {
    String text = "monitor-password=b\n" + lines.replace(';', '\n');

    Map<String, String> settings =
        SettingSources.merge(
            new ConnectionOptions(),
            Files.writeString(directory.resolve("a.properties"), text),
            List.of(),
            Map.of("JEDIS_FAILOVER_PASSWORD", "a"));

    assertThat(settings).doesNotContainKey("compatibility");
    assertThat(settings.get("user")).isEqualTo(user);
    assertThat(settings.get("monitorUser")).isEqualTo(monitorUser);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yml  | password: "s3cret                  | line 1 is not valid YAML
          a.yml  | nodes: a;password: !s3cret         | line 2 must have a plain value
          a.yml  | password: #s3cret                  | password needs one value
          a.yml  | password: *s3cret                  | line 1 is not valid YAML
          a.yml  | password=s3cret                    | line 1 must have the form 'name: value'
          a.yml  | nodes: a;---;password: s3cret      | line 3 starts a second document
          a.yml  | password: s3cret;password: s3cret  | password is given twice
          a.yml  | a: &x {b: *x}                      | line 1 has an anchor that contains itself
          a.conf | down-after=1s;downAfter=2s         | downAfter is given twice
          a.conf | password="s3cret"                  | password is quoted
          a.conf | s3cret==                           | a line has an unknown name and no value
          a.conf | nodes=a;keyStore=C:\\s3cret        | line 2 has a single backslash
          a.conf | password=s3creté                   | password is not valid UTF-8
          a.conf | password=${PASSWORD}               | password needs an environment variable that is not set: PASSWORD
          a.conf | password=${s3cret}                 | password needs an environment variable
          a.conf | '# nothing'                        | the file has no settings
          """)
  void aWrongFileIsExplainedWithoutItsPassword(String name, String lines, String message)
      throws IOException {
    Path file = directory.resolve(name);
    Files.writeString(file, lines.replace(';', '\n'), StandardCharsets.ISO_8859_1);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingsFile.read(file, Map.of()))
        .withMessageStartingWith(file + ": " + message)
        .withMessageNotContaining("s3cret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --log-level notice                 | monitor needs the addresses of at least three
          -n a,b                             | but has 2
          -n a,b,c --set password s3cret     | --set must be followed by NAME=VALUE
          -n a,b,c --set password=a s3cret=  | --set must be followed by NAME=VALUE
          -n a,b,c --set pasword=s3cret      | unknown setting 'pasword', did you mean 'password'?
          -n a,b,c --set nodes=d             | nodes is given twice in the arguments
          -n a,b,c --set down-after=3        | downAfter must be a duration with its unit
          -n a,b,c --set monitorUser=m       | monitorPassword must be set when monitorUser is set
          -n a,b,c --set election=voters     | monitor works only with node election
          -n a,b,c --sentinels s             | monitor works only with node election
          -n a,b,c --set mayLead=false       | With mayLead=false, monitor would do nothing
          -n a,b,c --sentinel-port 26379     | sentinelPort.listen must be one address
          -n a,b,c --http 8080               | --http must be HOST:PORT
          -n a,b,c --http :8080              | --http must be HOST:PORT
          -n a,b,c --http localhost          | --http must be HOST:PORT
          -n a,b,c --http localhost:0        | --http must be HOST:PORT
          -n a,b,c --http localhost:65536    | --http must be HOST:PORT
          -n a,b,c --http http://u:s3cret@h  | --http must be HOST:PORT
          -n a,b,c --config /nosuch          | --config must be a readable file, was '/nosuch'
          """)
  void wrongArgumentsAreExplainedWithoutThePassword(String arguments, String message) {
    Printed printed = Printed.here(("monitor " + arguments).split(" +")).ends(Exit.USAGE);

    assertThat(printed.err().replaceAll("\\s+", " ")).contains(message).doesNotContain("s3cret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sentinel monitor shop a 6379 2",
        "port 26379\r\ndir C:\\redis\r\n  SENTINEL\tauth-pass shop s3cret\r\nSentinel myid 1"
      })
  void aSentinelConfIsReferredToTheStandaloneMonitor(String text) throws IOException {
    for (String name : List.of("sentinel.conf", "monitor.yml")) {
      Path file = Files.writeString(directory.resolve(name), text);

      assertThatIllegalArgumentException()
          .isThrownBy(() -> SettingsFile.read(file, Map.of()))
          .withMessageContainingAll("standalone monitor", "jedis-failover-sentinel")
          .withMessageNotContaining("s3cret");
    }
  }

  /** Its default would otherwise raise the {@code copies} of a group of async applications. */
  @Test
  void aMonitorAsksForCopiesOnlyIfItsDurabilityIsSet() {
    String nodes = "a:6379,b:6379,c:6379";

    assertThat(MonitorSettings.of(Map.of("nodes", nodes))).containsEntry("durability", "async");
    assertThat(MonitorSettings.of(Map.of("nodes", nodes, "durability", "replicated")))
        .containsEntry("durability", "replicated");
  }

  /** The file is the {@code monitor.yml} that {@code init} of 0.10.0 writes. */
  @Test
  void aFileWithTheRecommendedPresetGivesTheDefaults() throws IOException {
    String text =
        """
        jedis-failover:
          master-name: "shop"
          nodes: "a:6379,b:6379,c:6379"
          preset: recommended
          monitor-user: monitor
          monitor-password: "secret"
        """;
    Path file = Files.writeString(directory.resolve("monitor.yml"), text);

    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(MonitorSettings.of(SettingsFile.read(file, Map.of())));

    MonitorConfig monitor = named.monitor().orElseThrow();
    assertThat(monitor.election()).isEqualTo(ElectionMode.NODES);
    assertThat(monitor.unreachableAfter()).contains(Duration.ofSeconds(3));
    assertThat(monitor.hungAfter()).contains(Duration.ofSeconds(10));
    assertThat(named.build().clientConfig().getUser()).isEqualTo("monitor");
  }

  @Test
  void anApplicationsFileMayContainSentinelDirectives() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("application.yml"),
            "template: |\n  sentinel monitor shop a 6379 2\njedis-failover.nodes: a:1\n");

    assertThat(SettingsFile.read(file, Map.of())).isEqualTo(Map.of("nodes", "a:1"));
  }

  @Test
  void optionsOverrideTheEnvironmentTheFileAndTheUriInThatOrder() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a.properties"), "masterName=file\npassword=file\nuser=file");
    Map<String, String> environment =
        Map.of(
            "JEDIS_FAILOVER_URI", "redis+failover://uri:uri@a?masterName=uri&copies=1",
            "JEDIS_FAILOVER_USER", "variable",
            "JEDIS_FAILOVER_PASSWORD", "variable\n",
            "JEDIS_FAILOVER_MONITOR_PASSWORD", "",
            "JEDIS_FAILOVER_KEY_STORE_PASSWORD", "without a key store",
            "JEDIS_FAILOVER_LISTENER_REQUIRE_PASS", "without a port");

    assertThat(
            SettingSources.merge(new ConnectionOptions(), file, List.of("user=a=b"), environment))
        .isEqualTo(
            Map.of(
                "nodes", "a:6379",
                "copies", "1",
                "masterName", "file",
                "password", "variable",
                "user", "a=b"));
  }

  @Test
  void anApplicationsOtherLinesAndEmptyPlaceholdersAreIgnored() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("application.properties"),
            "other.tab=a\\tb\njedis-failover.nodes=a:1\njedis-failover.password=${REDIS_PASSWORD:}\n");

    assertThat(SettingsFile.read(file, Map.of())).isEqualTo(Map.of("nodes", "a:1"));
  }
}
