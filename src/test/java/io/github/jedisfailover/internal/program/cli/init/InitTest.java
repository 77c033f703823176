package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output of {@code init}, and the input that it rejects. */
class InitTest {
  private static final String NODES = "--nodes=redis-0,redis-1,redis-2";
  private static final String NAME = "--name=shop";
  private static final Path SAMPLE = Path.of("samples", "production");

  @TempDir Path directory;

  private Printed init(String output, String... options) {
    return Printed.here(
        Stream.concat(
                Stream.of("init", "--output=" + directory.resolve(output)), Stream.of(options))
            .toArray(String[]::new));
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }

  private static List<Path> tree(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    }
  }

  @Test
  void theSampleIsTheOutputOfTheTemplates() throws IOException {
    List<NodeAddress> nodes =
        Stream.of("redis-0", "redis-1", "redis-2").map(Addresses::node).toList();
    BindAddresses bind = new BindAddresses(nodes, List.of(), List.of("127.0.0.1"));
    GroupPlan plan =
        new GroupPlan(
            "shop",
            nodes,
            "redis",
            "512mb",
            bind,
            true,
            AppChannels.NONE,
            Optional.of(Addresses.node("127.0.0.1:6380")));
    Map<Path, String> expected = new TreeMap<>();
    GroupFiles.of(plan, user -> user + "-secret").entrySet().stream()
        .filter(file -> file.getKey().matches("(redis-0|application|proxy)/.*"))
        .forEach(
            file ->
                expected.put(
                    SAMPLE.resolve(file.getKey().replace("redis-0/", "")), file.getValue()));
    expected.put(
        SAMPLE.resolve("existing/state-file.conf"),
        GroupFiles.forExistingServers("redis").get("state-file.conf"));
    for (Map.Entry<Path, String> file : expected.entrySet()) {
      if (Boolean.getBoolean("sample.write")) {
        Files.createDirectories(file.getKey().getParent());
        Files.writeString(file.getKey(), file.getValue());
      }
      assertThat(file.getKey()).as("-Dsample.write=true updates it").hasContent(file.getValue());
    }
    assertThat(tree(SAMPLE))
        .filteredOn(path -> Files.isRegularFile(path) && !path.endsWith("README.md"))
        .hasSameElementsAs(expected.keySet());
  }

  @Test
  void eachPasswordIsOnlyWhereItIsNeeded() throws IOException {
    Printed printed = init("out", NAME, NODES, "--proxy=127.0.0.1:6380").ends(0);
    init("other", NAME, NODES).ends(0);
    UsersFile users = UsersFile.read(directory.resolve("out/redis-2/users.acl"));
    Map<String, String> places =
        Map.of(
            "app",
            "application.yml jedis-failover.properties haproxy.cfg",
            "monitor",
            "application.yml jedis-failover.properties monitor.yml",
            "operator",
            "operator.password",
            "replication-shop",
            "node.conf");
    for (Map.Entry<String, String> user : places.entrySet()) {
      String password = users.password(user.getKey());
      assertThat(printed + read("other/redis-2/users.acl")).doesNotContain(password);
      for (Path path : tree(directory.resolve("out"))) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .endsWith("------");
        if (Files.isRegularFile(path)) {
          assertThat(Files.readString(path, StandardCharsets.ISO_8859_1).contains(password))
              .as("%s in %s", user.getKey(), path)
              .isEqualTo(
                  path.endsWith("users.acl")
                      || user.getValue().contains(path.getFileName().toString()));
        }
      }
    }
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "mine");
    assertThat(init("", NAME, NODES).ends(2).err()).containsIgnoringWhitespaces("is not empty");
    assertThat(init("file", "--existing").ends(2).err())
        .containsIgnoringWhitespaces("already exists");
    assertThat(tree(directory)).containsExactly(directory, file);
    assertThat(file).hasContent("mine");
  }

  @Test
  void anErrorLeavesNoFiles() {
    Map<String, byte[]> files = new TreeMap<>(Map.of("a", new byte[1], "a/b", new byte[1]));
    assertThatThrownBy(() -> OutputDirectory.write(directory.resolve("x/y"), files))
        .hasMessageContaining("Nothing was written");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --name=a                            | needs --name and --nodes
          --name=../a -n=a,b,c                | --name must begin
          --name=a$b -n=a,b,c                 | --name must begin
          --name=server -n=a,b,c              | the packages have units
          --name=a -n=a,b                     | at least three
          --name=a -n=a,b,A:6379              | each server once
          --name=a -n=a,b,c;d:6379            | address must be host:port
          --name=a -n=a,b,-c                  | host names or IP addresses
          --name=a -n=a,b,..                  | host names or IP addresses
          --name=a -n=a,b,10.0.0.256          | host names or IP addresses
          --name=a -n=a,b,[1::2::3]           | host names or IP addresses
          --name=a -n=a,b,fd00::1:7000        | in brackets
          --name=a -n=a,b,0.0.0.0             | can connect to
          --name=a -n=a,b,c:80                | ports from 1024
          --name=a -n=a,b,me:secret@c         | not a URL
          --name=a -n=a,b,c --maxmemory=512   | --maxmemory must
          --name=a -n=a,b,c --bind=eth0       | --bind must
          --name=a -n=a,b,c --bind=,          | --bind must
          --name=a -n=a,b,c --http-bind=a:1   | --http-bind must
          --name=a -n=a,b,c --bind=10.0.0.1,10.0.0.2 | one address for each node
          --name=a -n=a,b,c --http-bind=::1,::2      | one for each node
          --name=a -n=a_0,b,c --tls=src       | only letters, digits
          --name=a -n=a,b,c --server=other    | redis or valkey
          --name=a -n=a,b,c --tls=missing     | must be a directory
          --name=a -n=a,b,c --users=missing   | no such file
          --name=a -n=a,b,c --users=pom.xml   | has no user app
          --name=a -n=a,b,c --channels=*             | the monitors' channel
          --name=a -n=a,b,c --channels=a,*:hello     | channel __sentinel__:hello
          --name=a -n=a,b,c --channels=*:lead?r      | channel __jedis_failover__:leader
          --name=a -n=a,b,c --channels=*:1[0-9]      | channel __jedis_failover__:copies:10
          --name=a -n=a,b,c --channels=\\__*          | the monitors' channel
          --name=a -n=a,b,c --channels=[^\\Z-a]*      | the monitors' channel
          --name=a -n=a,b,c --channels=sales:[^,]*   | Write ? for a comma
          --name=a -n=a,b,c --channels=&sales        | without a leading &
          --name=shop -n=a,b,c --channels=sales --users=samples/production/users.acl | Add &sales
          --name=a -n=a,b,c --proxy=proxy:6380       | --proxy must have an IP address
          --name=a -n=a,b,c --proxy=127.0.0.1:80     | a port from 1024
          --name=a -n=a,b,c --proxy=::1:6380         | --proxy must have IPv6 addresses in brackets
          --name=a -n=a,b,c --proxy=me:secret@c      | not a URL
          --name=a -n=a,b,c --proxy=                 | --proxy
          --name=a -n=a,b,127.0.0.1 --proxy=127.0.0.1 | the address of a node
          --existing --proxy=127.0.0.1:6380   | accepts only
          --existing --channels=sales         | accepts only
          --name=a --existing                 | accepts only
          """)
  void invalidInputIsRejected(String options, String message) {
    assertThat(init("out", options.split(" ")).ends(2).err())
        .containsIgnoringWhitespaces(message)
        .doesNotContain("secret");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a +config", "a\nuser b", "a\rb", "a\tb", "a\0b", "[a-\u00e9]*"})
  void aChannelCannotBecomeAnotherRule(String pattern) {
    assertThat(init("out", NAME, NODES, "--channels=" + pattern).ends(2).err())
        .containsIgnoringWhitespaces("ASCII patterns without spaces");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theStepsNameTheChannelsAndANewHostKeepsThem() throws IOException {
    String channels = "--channels=sales,news:*,sales";
    assertThat(init("out", NAME, NODES, channels).ends(0).out())
        .contains("&app:* &sales &news:*\n", "--channels", "configure-action: none");
    init(
            "added",
            NAME,
            NODES + ",new",
            channels,
            "--users=" + directory.resolve("out/redis-0/users.acl"))
        .ends(0);
    assertThat(read("added/new/users.acl")).contains(" &app:* &sales &news:* ");
  }

  @Test
  void nodesCanShareAHostAndUseIpv6() throws IOException {
    assertThat(init("it's", NAME, "--nodes=[fd00::1], a,a:9379", "--server=valkey").ends(0).out())
        .contains("it'\\''s/fd00__1'/* '[fd00::1]:shop-setup.tmp'", "settle '[fd00::1]:6379'");
    assertThat(read("it's/fd00__1/node.conf")).contains("bind fd00::1\n", "announce-ip fd00::1\n");
    assertThat(read("it's/a+9379/node.conf"))
        .contains("port 9379\n", "/var/lib/valkey-shop-9379\n");
    assertThat(read("it's/a/jedis-failover-shop.service")).contains("--http 127.0.0.1:9380\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a,b,c                | 10.0.0.1,10.0.0.2,10.0.0.3     | b      | 10.0.0.2                   | false
          a,,b,c, ,            | ::1,10.0.0.1,10.0.0.2,10.0.0.3 | c      | ::1 10.0.0.3               | false
          a,a:7000,c           | 10.0.0.1,10.0.0.1,10.0.0.3     | a+7000 | 10.0.0.1                   | false
          a,b,c                | 127.0.0.1,127.0.0.2,0:0::0     | b      | 127.0.0.1 127.0.0.2 ::     | false
          a,a:7000,a:7001      | 10.0.0.1,10.0.0.2,10.0.0.3     | a      | 10.0.0.1 10.0.0.2 10.0.0.3 | false
          a,b:7000,c:7001      | 10.0.0.1,10.0.0.2              | a      | 10.0.0.1 10.0.0.2          | true
          a,b,c                | 10.0.2.15                      | b      | 10.0.2.15                  | true
          """)
  void eachServerBindsItsAddresses(
      String nodes, String bind, String node, String expected, boolean warns) throws IOException {
    String steps = init("out", NAME, "--nodes=" + nodes, "--bind=" + bind).ends(0).out();
    assertThat(read("out/" + node + "/node.conf")).contains("\nbind " + expected + "\n");
    assertThat(steps.contains("the same address")).isEqualTo(warns);
  }

  @Test
  void eachMonitorBindsItsAddress() throws IOException {
    init("out", NAME, NODES, "--http-bind=10.0.0.1,fd00::2,10.0.0.3").ends(0);
    assertThat(read("out/redis-1/jedis-failover-shop.service")).contains("--http [fd00::2]:9379\n");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 64mb",
    "64MB, 8mb",
    "100mb, 12800kb",
    "100m, 12207kb",
    "8388608, 1mb",
    "65536kb, 8mb",
    "999999999gb, 64mb"
  })
  void theBacklogIsAnEighthOfTheMemory(String maxmemory, String backlog) throws IOException {
    init("out", NAME, NODES, "--maxmemory=" + maxmemory).ends(0);
    assertThat(read("out/redis-0/redis.conf")).contains("repl-backlog-size " + backlog + "\n");
  }

  @Test
  void aNewHostGetsTheGroupsUsers() throws IOException {
    String users =
        Files.readString(SAMPLE.resolve("users.acl")).replace("\n", "\r\n") + "user own off";
    Path file = Files.writeString(directory.resolve("acl"), "\uFEFF" + users);
    assertThat(init("out", NAME, NODES + ",new", "--users=" + file).ends(0).out())
        .doesNotContain("--node-election");
    assertThat(read("out/new/users.acl")).isEqualTo(users);
    assertThat(read("out/new/node.conf")).contains("masterauth replication-secret\n");
  }

  @Test
  void thePageHasEveryOption() throws IOException {
    String help = Printed.here("init", "--help").ends(0).out();
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
    assertThat(Files.readString(Path.of("src/site/markdown/reference/init.md")))
        .contains(
            Pattern.compile("--(?!help|version)[a-z-]+")
                .matcher(help)
                .results()
                .map(m -> "`" + m.group())
                .toList());
  }
}
