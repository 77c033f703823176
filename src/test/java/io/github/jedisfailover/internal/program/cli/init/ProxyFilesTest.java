package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output of {@code init --proxy}, and the chart's copy of its template. */
class ProxyFilesTest {
  private static final Path CHART =
      Path.of("samples/kubernetes/redis/templates/_haproxy-config.tpl");

  @TempDir Path directory;

  private String init(String options) {
    Stream<String> fixed = Stream.of("init", "--name=shop", "--output=" + directory);
    return Printed.here(Stream.concat(fixed, Stream.of(options.split(" "))).toArray(String[]::new))
        .ends(0)
        .out();
  }

  private static GroupPlan withTls(String listen) {
    List<NodeAddress> nodes =
        Stream.of("a.example.:7000", "10.0.0.2", "[fd00::3]").map(Addresses::node).toList();
    BindAddresses bind = new BindAddresses(nodes, List.of(), List.of("127.0.0.1"));
    Optional<NodeAddress> proxy = Optional.of(Addresses.node(listen));
    return new GroupPlan("shop", nodes, "redis", "0", bind, true, AppChannels.NONE, proxy);
  }

  /** Helm cannot read a file outside the chart. */
  @Test
  void theChartHasTheOutputOfTheTemplate() throws IOException {
    Map<String, String> values =
        Map.of(
            "chart", "",
            "listen", ":6379",
            "allConnections", "{{ add .Values.proxy.maxConnections 20 }}",
            "clientConnections", "{{ int .Values.proxy.maxConnections }}");
    String expected =
        """
        {{/* Generated from the template haproxy.cfg of the init command, by ProxyFilesTest with -Dsample.write=true. */}}
        {{- define "redis.haproxy" -}}
        %s{{- end }}
        """
            .replace("%s", Template.render(ProxyFiles.CONFIGURATION, values));
    if (Boolean.getBoolean("sample.write")) {
      Files.writeString(CHART, expected);
    }
    assertThat(CHART).as("-Dsample.write=true updates it").hasContent(expected);
  }

  @Test
  void thereIsNoProxyByDefault() {
    assertThat(init("--nodes=proxy,b,c")).doesNotContain("haproxy");
    assertThat(directory.resolve("proxy/node.conf")).exists();
    assertThat(directory.resolve("proxy/haproxy.cfg")).doesNotExist();
  }

  @Test
  void aHostNamedProxyKeepsItsOwnFiles() {
    assertThat(init("--nodes=proxy,b,c --proxy=[::1]:6380"))
        .contains("sudo sh proxy/install.sh", "connect to [::1]:6380");
    assertThat(directory.resolve("proxy+6379/node.conf")).exists();
    assertThat(directory.resolve("proxy/node.conf")).doesNotExist();
    assertThat(directory.resolve("proxy/haproxy.cfg")).content().contains("bind [::1]:6380\n");
  }

  @Test
  void aRunningGroupNeedsNoNewUser() {
    assertThat(init("--nodes=a,b,c --proxy=127.0.0.1:6380 --users=samples/production/users.acl"))
        .contains("To add only the proxy");
    assertThat(directory.resolve("proxy/haproxy.cfg")).content().contains("'app-secret'");
  }

  @Test
  void withTlsEachHostNameIsVerified() {
    assertThat(GroupFiles.of(withTls("127.0.0.1:6380"), user -> user).get("proxy/haproxy.cfg"))
        .contains(
            " ssl verify required ",
            " a.example.:7000 verifyhost a.example\n",
            " 10.0.0.2:6379\n",
            " [fd00::3]:6379\n");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1:6380, false", "[::1]:6380, false", "0.0.0.0, true", "10.0.0.9, true"})
  void aProxyThatExposesAGroupWithTlsGetsAWarning(String listen, boolean warns) {
    assertThat(NextSteps.of(withTls(listen), directory, true, true).contains("unencrypted"))
        .isEqualTo(warns);
  }
}
