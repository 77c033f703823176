package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.jedisfailover.acceptance.samples.HelmChart.Release;
import io.github.jedisfailover.acceptance.samples.HelmChart.Result;
import io.github.jedisfailover.docs.DocumentedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Lints and renders the chart. {@link HelmPodsIT} runs its pods. */
@Tag("deploy")
class HelmChartIT {
  private static final String PASSWORD = "auth: {password: change-me}";
  private static final String EVERYTHING =
      """
      auth: {password: change-me}
      proxy: {enabled: true}
      monitors: {enabled: true, image: {repository: monitor, tag: "1.0"}, sentinelSecret: sentinel}
      """;
  private static final String EMPTY_CLUSTER = "global: {cluster: {StatefulSet: {'': {items: []}}}}";
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final Path RELEASED_DEFAULTS =
      Path.of("src/test/resources/released/chart-defaults-e9481d0f.yaml");

  private HelmChart chart;

  @BeforeEach
  void copyTheChart(@TempDir Path scratch) throws IOException {
    chart = new HelmChart(scratch);
  }

  @Test
  void theLinterAcceptsIt() throws IOException {
    for (String values : List.of(PASSWORD, EVERYTHING)) {
      Result result = chart.lint(values);
      assertThat(result.status()).as(result.output()).isZero();
    }
  }

  @Test
  void theDocumentedCommandsRender() throws Exception {
    List<DocumentedCommand> commands = DocumentedCommand.of(HelmChartIT.class);
    assertThat(commands).isNotEmpty();
    for (DocumentedCommand command : commands) {
      command.run(
          Map.of(
              "helm install", "helm template",
              "helm upgrade", "helm template",
              "--reuse-values", "--set auth.password=change-me"),
          Map.of());
    }
  }

  @Test
  void theDefaultsAreTheServersOfTheSample() throws IOException {
    Release release = chart.render(PASSWORD);
    Map<String, Object> sample = new KubernetesSample().redis();
    assertThat(release.workloads()).hasSize(1);
    assertSameFields(release.servers(), sample, "replicas", "podManagementPolicy");
    assertSameFields(
        at(release.servers(), "volumeClaimTemplates", 0),
        at(sample, "volumeClaimTemplates", 0),
        "metadata",
        "spec");
    assertSameFields(
        at(release.servers(), "template", "spec"),
        at(sample, "template", "spec"),
        "securityContext",
        "terminationGracePeriodSeconds");
    Map<String, Object> container = new HashMap<>(KubernetesSample.container(sample));
    container.remove("env");
    assertThat(KubernetesSample.container(release.servers())).containsAllEntriesOf(container);
    Map<String, Object> service = at(release.resource("Service", "shop-redis"), "spec");
    assertSameFields(
        service,
        new KubernetesSample().spec("Service", "redis"),
        "clusterIP",
        "publishNotReadyAddresses",
        "ports");
  }

  private static void assertSameFields(
      Map<String, Object> chart, Map<String, Object> sample, String... fields) {
    for (String field : fields) {
      assertThat(chart).containsEntry(field, at(sample, field));
    }
  }

  @Test
  void theServersGetTheSamplesFilesAlsoFromACheckoutOnWindows() throws IOException {
    List<String> names = List.of("start.sh", "first-master.sh", "ready.sh", "redis.conf");
    for (String name : names) {
      Path file = chart.directory.resolve(name);
      Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
    }
    for (String name : names) {
      assertThat(file(chart.render(PASSWORD), "shop-redis", name))
          .isEqualTo(KubernetesSample.read("redis/" + name));
    }
  }

  @Test
  void furtherSettingsFollowTheSamplesOnes() throws IOException {
    String config =
        """
        config:
          activedefrag: no
          client-output-buffer-limit: [pubsub 64mb 16mb 60, replica 0 0 0]
          maxmemory: 2000000000
          notify-keyspace-events: "{{ E$ }}"
          save: ""
        """;
    assertThat(file(chart.render(PASSWORD, config), "shop-redis", "redis.conf"))
        .isEqualTo(
            KubernetesSample.read("redis/redis.conf")
                + """
                activedefrag no
                client-output-buffer-limit pubsub 64mb 16mb 60
                client-output-buffer-limit replica 0 0 0
                maxmemory 2000000000
                notify-keyspace-events {{ E$ }}
                save ""
                """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes: 2                                          | nodes
          replicas: 3                                       | replicas
          listedNodes: 2                                    | listedNodes
          {nodes: 7, listedNodes: 3}                        | a majority of the 7 servers
          config: {replicaof: redis-0 6379}                 | replicaof
          config: {REPLICAOF: redis-0 6379}                 | REPLICAOF
          config: {slaveof: redis-0 6379}                   | slaveof
          config: {maxmemory: "1gb\\nreplicaof a 1"}        | maxmemory
          config: {requirepass: other}                      | requirepass
          config: {user: [default on nopass]}               | user
          config: {min-replicas-to-write: 0}                | min-replicas-to-write
          config: {min-replicas-to-write: 3}                | less than nodes
          config: {min-slaves-to-write: 3}                  | less than nodes
          config: {appendonly: no}                          | appendonly must stay on
          config: {rename-command: [KEYS "", config ""]}    | rename-command config
          config: {rename-command: SELECT ""}               | rename-command SELECT
          config: {rename-command: PUBSUB ""}               | the monitors need that command
          auth: {password: ""}                              | Set auth.password or auth.existingSecret
          auth: {password: "pass\\n"}                       | password
          auth: {existingSecret: redis}                     | would be ignored
          image: {tag: 8.0}                                 | tag
          storage: {size: 4GB}                              | size
          podSecurityContext: {runAsUser: 0}                | runAsUser
          failover: {nodes: "a:1"}                          | nodes
          monitors: {enabled: true}                         | monitors.image.repository
          sidecars: [{name: exporter}]                      | image
          sidecars: [{name: redis, image: a}]               | the chart's own container
          extraVolumes: [{name: data}]                      | the chart's own volumes
          proxy: {extraVolumes: [{name: config}]}           | proxy.extraVolumes
          extraVolumeMounts: [{name: a, mountPath: /data/}] | would hide the servers' files
          fullnameOverride: shop.redis                      | cannot name a StatefulSet
          """)
  void aMistakeIsRejected(String values, String message) throws IOException {
    Result result = chart.template("shop", PASSWORD, values);
    assertThat(result.status()).isNotZero();
    assertThat(result.output()).startsWith("Error: ").contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listedNodes: 5              | monitor
          nodes: 5                    | monitor proxy
          {nodes: 5, listedNodes: 3}  | proxy
          config: {maxmemory: 1gb}    | redis
          auth: {extraPassword: next} | redis
          auth: {password: next}      | monitor proxy redis
          failover: {hung-after: 20s} | monitor
          """)
  void aChangeReplacesOnlyThePodsThatNeedIt(String change, String replaced) throws IOException {
    List<Object> before = templates(chart.render(EVERYTHING));
    assertThat(templates(chart.render(EVERYTHING, change)))
        .filteredOn(template -> !before.contains(template))
        .extracting(template -> (String) at(template, "spec", "containers", 0, "name"))
        .containsExactlyInAnyOrder(replaced.split(" "));
  }

  private static List<Object> templates(Release release) {
    return release.workloads().stream().<Object>map(w -> at(w, "spec", "template")).toList();
  }

  @Test
  void theNotesHaveTheSettingsOfTheMonitors() throws IOException {
    Release release = chart.render(EVERYTHING, "{nodes: 5, listedNodes: 3}");
    String settings = file(release, "shop-redis-monitor", "monitor.yml");
    assertThat(release.notes())
        .contains(settings, "needs a running application or monitor", "shop-redis-master.db.svc")
        .doesNotContain("change-me");
    Map<String, String> values = at(new Yaml().load(settings), "jedis-failover");
    assertThat(values).containsOnlyKeys("nodes", "password");
    assertThat(values.get("nodes").split(", "))
        .hasSize(3)
        .endsWith("shop-redis-2.shop-redis.db.svc:6379");
    assertThat(file(release, "shop-redis", "hosts").split(" ")).hasSize(5);
    assertThat(KubernetesSample.read("app/dns.properties"))
        .endsWith(file(release, "shop-redis-monitor", "dns.properties"));
  }

  @Test
  void aConfigMapHasTheApplicationsSettingsWithoutThePassword() throws IOException {
    Release release = chart.render(PASSWORD, "failover: {hung-after: 20s}");
    String settings = file(release, "shop-redis-client", "application.yml");
    Map<String, String> values = at(new Yaml().load(settings), "jedis-failover");
    assertThat(values)
        .containsEntry("password", "${REDIS_PASSWORD}")
        .containsEntry("hung-after", "20s");
    assertThat(release.notes())
        .contains(settings, file(release, "shop-redis-client", "dns.properties"));
    assertThat(release.ofKind("ConfigMap").toString()).doesNotContain("change-me");
    assertThat(chart.template("shop", EVERYTHING).output()).doesNotContain("helm.sh/hook");
  }

  @Test
  void theApplicationsConfigMapOmitsThePasswordsAmongTheSettings() throws IOException {
    Release release =
        chart.render(
            EVERYTHING,
            """
            failover:
              monitorPassword: hidden
              sentinel-password: ${SENTINEL}
              listener.password: ${LISTENER:hidden}
              listener.requirePass: ${PREFIX}hidden
              listener: {require-pass: hidden}
              tls: {keyStore: /store, keyStorePassword: 123456}
            """);
    String settings = file(release, "shop-redis-client", "application.yml");
    Map<String, Object> values = at(new Yaml().load(settings), "jedis-failover");
    assertThat(values)
        .containsOnlyKeys("nodes", "password", "sentinel-password", "tls")
        .containsEntry("sentinel-password", "${SENTINEL}")
        .containsEntry("tls", Map.of("keyStore", "/store"));
    assertThat(file(release, "shop-redis-monitor", "monitor.yml"))
        .contains("monitorPassword: hidden");
  }

  @Test
  void thePodsPreferDifferentZonesAndNeedNone() throws IOException {
    Release release = chart.render(EVERYTHING);
    for (Map<String, Object> servers : List.of(release.servers(), new KubernetesSample().redis())) {
      List<Map<String, Object>> spread =
          at(servers, "template", "spec", "topologySpreadConstraints");
      assertThat(spread)
          .extracting("topologyKey", "whenUnsatisfiable", "labelSelector")
          .containsExactly(
              tuple("kubernetes.io/hostname", "DoNotSchedule", servers.get("selector")),
              tuple(ZONE, "ScheduleAnyway", servers.get("selector")));
    }
    for (Map<String, Object> deployment : release.ofKind("Deployment")) {
      Object rules = at(deployment, "spec", "template", "spec", "affinity", "podAntiAffinity");
      Map<String, Object> term =
          at(rules, "preferredDuringSchedulingIgnoredDuringExecution", 0, "podAffinityTerm");
      assertThat(term)
          .containsEntry("topologyKey", ZONE)
          .containsEntry("labelSelector", at(deployment, "spec", "selector"));
    }
  }

  @ParameterizedTest
  @CsvSource({"'{}', redis:8.10", "'image: {repository: valkey/valkey}', valkey/valkey:8.1"})
  void theDefaultImageHasAMinorVersion(String values, String image) throws IOException {
    assertThat(KubernetesSample.container(chart.render(PASSWORD, values).servers()))
        .containsEntry("image", image);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          512Mi      | null         | rejected
          536870912  | 512MB        | rejected
          1G         | 1000000000   | rejected
          0.5Gi      | [1mb, 1g]    | rejected
          513Mi      | null         | warned
          1G         | 999m         | warned
          "1e9"      | 700mb        | warned
          805306367  | null         | warned
          4Gi        | 0            | warned
          768Mi      | null         | accepted
          1500M      | 1g           | accepted
          3221225472 | 2147483648   | accepted
          """)
  void theMemoryLimitIsComparedWithMaxmemory(String limit, String maxmemory, String outcome)
      throws IOException {
    String values =
        "{resources: {limits: {memory: %s}}, config: {maxmemory: %s}}".formatted(limit, maxmemory);
    Release release = chart.render(PASSWORD, values);
    Map<String, String> annotations =
        at(release.resource("StatefulSet", "shop-redis"), "metadata", "annotations");
    boolean warns = !"accepted".equals(outcome);
    assertThat(annotations.containsKey("jedis-failover/warning")).isEqualTo(warns);
    assertThat(release.notes().contains("WARNING: resources.limits.memory")).isEqualTo(warns);

    chart.simulateCluster();
    Result installation = chart.template("shop", PASSWORD, values, EMPTY_CLUSTER);
    assertThat(installation.output().startsWith("Error: "))
        .as(installation.output())
        .isEqualTo("rejected".equals(outcome));
    assertThat(installation.output().contains("resources.limits.memory is")).isEqualTo(warns);
  }

  @Test
  void anExistingInstallationKeepsItsLowMemoryLimit() throws IOException {
    String values = "resources: {limits: {memory: 512Mi}}";
    chart.simulateCluster();
    assertThat(chart.template("shop", PASSWORD, values, EMPTY_CLUSTER).status()).isNotZero();
    assertThat(chart.upgrade(PASSWORD, values, EMPTY_CLUSTER).status()).isZero();
    for (String existing :
        List.of(
            "PersistentVolumeClaim: {data-shop-redis-0: {spec: {}}}",
            "StatefulSet: {shop-redis: {metadata: {}, spec: {replicas: 3}}}")) {
      String cluster = "global: {cluster: {" + existing + "}}";
      assertThat(chart.render(PASSWORD, values, EMPTY_CLUSTER, cluster).notes())
          .contains("WARNING");
    }
  }

  @Test
  void theReusedValuesOfAnEarlierReleaseRender() throws IOException {
    chart.replaceDefaults(Files.readString(RELEASED_DEFAULTS));
    Release release = chart.render(EVERYTHING);
    assertThat(release.workloads()).hasSize(3);
    assertThat(KubernetesSample.container(release.servers())).containsEntry("image", "redis:8");
  }

  /** The first rendering removes the IDs from the defaults, and an upgrade reuses the result. */
  @Test
  void theValuesForOpenShiftCanBeReused() throws IOException {
    String values = HelmChart.documented("OpenShift", "yaml").get(0);
    Release installed = chart.render(EVERYTHING, values);
    assertThat(templates(installed).toString()).doesNotContain("runAsUser", "Group");
    chart.replaceDefaults(
        KubernetesSample.read("redis/values.yaml").replaceAll("\\{runAsUser: .*", "{}"));
    assertThat(templates(chart.render(EVERYTHING, values))).isEqualTo(templates(installed));
  }

  @Test
  void theDocumentedExporterIsARestrictedSidecarWithThePassword() throws IOException {
    Release release =
        chart.render(PASSWORD, HelmChart.documented("Sidecars and metrics", "yaml").get(0));
    KubernetesSampleTest.assertRestricted(release.servers());
    Object exporter = at(release.servers(), "template", "spec", "containers", 1);
    List<Object> variables = at(KubernetesSample.container(release.servers()), "env");
    assertThat(variables).containsAll(at(exporter, "env"));
  }

  @Test
  void everyPodTakesAdditionsAsText() throws IOException {
    String additions =
        """
        {sidecars: [{name: extra, image: "a:1", args: [%s], securityContext: {runAsUser: 7}}],
         extraVolumes: [{name: extra, configMap: {name: %<s}}],
         extraVolumeMounts: [{name: extra, mountPath: %<s}],
         podLabels: {team: "true"}, podAnnotations: {note: %<s}}
        """
            .formatted("\"{{ fail 1 }}: #'\\n- $x\"");
    Map<String, Object> given = new Yaml().load(additions);
    Release release =
        chart.render(EVERYTHING, additions, "{proxy: %s, monitors: %<s}".formatted(additions));
    assertThat(templates(release))
        .hasSize(3)
        .allSatisfy(
            template -> {
              List<Object> containers = at(template, "spec", "containers");
              assertThat(containers).hasSize(2).containsAll(at(given, "sidecars"));
              List<Object> volumes = at(template, "spec", "volumes");
              assertThat(volumes).hasSize(2).containsAll(at(given, "extraVolumes"));
              List<Object> mounts = at(containers, 0, "volumeMounts");
              assertThat(mounts).hasSizeGreaterThan(1).containsAll(at(given, "extraVolumeMounts"));
              Map<String, Object> labels = at(template, "metadata", "labels");
              assertThat(labels).containsAllEntriesOf(at(given, "podLabels"));
              Map<String, Object> annotations = at(template, "metadata", "annotations");
              assertThat(annotations).containsAllEntriesOf(at(given, "podAnnotations"));
            });
  }

  @Test
  void anExistingSecretReplacesTheChartsOwn() throws IOException {
    Release release =
        chart.render(EVERYTHING, "auth: {password: '', existingSecret: own, passwordKey: key}");
    assertThat(release.ofKind("Secret")).isEmpty();
    Object reference = Map.of("secretKeyRef", Map.of("name", "own", "key", "key"));
    for (Object template : templates(release)) {
      List<Object> variables = at(template, "spec", "containers", 0, "env");
      assertThat(variables).contains(Map.of("name", "REDIS_PASSWORD", "valueFrom", reference));
    }
  }

  @Test
  void theUsualValuesReachThePods() throws IOException {
    String scheduling =
        """
        imagePullSecrets: [{name: registry}]
        priorityClassName: high
        nodeSelector: {disk: ssd}
        tolerations: [{key: redis, operator: Exists}]
        affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: []}}
        """;
    String others =
        """
        image: {repository: valkey/valkey, tag: "9"}
        storage: {size: 20Gi, className: fast}
        resources: {limits: {memory: 2Gi}}
        podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}
        """;
    Map<String, Object> servers = chart.render(PASSWORD, scheduling, others).servers();
    Map<String, Object> pod = at(servers, "template", "spec");
    assertThat(pod).containsAllEntriesOf(new Yaml().load(scheduling));
    assertThat(Map.copyOf(at(pod, "securityContext")).keySet())
        .containsOnly("runAsNonRoot", "seccompProfile");
    Object spread = at(pod, "topologySpreadConstraints", 0, "labelSelector");
    assertThat(spread).isEqualTo(servers.get("selector"));
    assertThat(KubernetesSample.container(servers)).containsEntry("image", "valkey/valkey:9");
    Map<String, Object> limits = at(pod, "containers", 0, "resources", "limits");
    assertThat(limits).containsEntry("memory", "2Gi");
    assertThat(at(servers, "volumeClaimTemplates", 0, "spec").toString()).contains("fast", "20Gi");
  }

  @Test
  void twoReleasesShareNoNameSelectorOrReplicationUser() throws IOException {
    Release first = chart.render(EVERYTHING);
    Release second = chart.renderAs("shop-redis", EVERYTHING);
    assertThat(identities(first)).doesNotContainAnyElementsOf(identities(second));
  }

  @Test
  void twoAliasesOfTheSubchartShareNoName() throws IOException {
    String parent =
        """
        apiVersion: v2
        name: shop
        version: 1.0.0
        dependencies:
          - {name: redis, version: ">=0.0.0-0", alias: cache}
          - {name: redis, version: ">=0.0.0-0", alias: queue}
        """;
    chart.makeSubchartOf(parent);
    Release release = chart.render("{cache: {%s}, queue: {%<s}}".formatted(PASSWORD));
    assertThat(release.workloads())
        .extracting(workload -> (String) at(workload, "metadata", "name"))
        .containsExactlyInAnyOrder("shop-cache", "shop-queue");
  }

  private static List<Object> identities(Release release) {
    List<Map<String, Object>> variables = at(KubernetesSample.container(release.servers()), "env");
    return Stream.<Stream<Object>>of(
            release.resources().stream().map(r -> r.get("kind") + " " + at(r, "metadata", "name")),
            release.ofKind("Service", "StatefulSet", "Deployment", "PodDisruptionBudget").stream()
                .map(r -> at(r, "spec", "selector")),
            variables.stream().filter(v -> v.containsKey("value")).map(v -> v.get("value")))
        .flatMap(identities -> identities)
        .toList();
  }

  @Test
  void allPodsMeetTheRestrictedStandardAndHaveNoToken() throws IOException {
    assertThat(chart.render(EVERYTHING).workloads())
        .hasSize(3)
        .allSatisfy(workload -> KubernetesSampleTest.assertRestricted(at(workload, "spec")));
  }

  private static String file(Release release, String configMap, String name) {
    return at(release.resource("ConfigMap", configMap), "data", name);
  }
}
