package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks the parts of the Kubernetes sample that only a cluster would use. */
class KubernetesSampleTest {
  private final KubernetesSample manifests = new KubernetesSample();
  private final Map<String, String> settings =
      at(new Yaml().load(KubernetesSample.read("app/application.yml")), "jedis-failover");

  @Test
  void theSelectorsMatchThePods() {
    Map.of("redis", manifests.redis(), "shop", manifests.app(), "monitor", manifests.monitor())
        .forEach(
            (name, workload) -> {
              Map<String, String> labels = at(workload, "template", "metadata", "labels");
              Object selector = Map.of("matchLabels", labels);
              assertThat(workload).containsEntry("selector", selector);
              assertThat(manifests.spec("Service", name)).containsEntry("selector", labels);
              assertThat(manifests.spec("PodDisruptionBudget", name))
                  .containsEntry("selector", selector)
                  .containsEntry("maxUnavailable", 1);
            });
  }

  @Test
  void allServersStartAndHaveNamesBeforeTheyAreReady() {
    String service = at(manifests.redis(), "serviceName");
    assertThat(manifests.redis()).containsEntry("podManagementPolicy", "Parallel");
    assertThat(manifests.spec("Service", service))
        .containsEntry("clusterIP", "None")
        .containsEntry("publishNotReadyAddresses", true);
    int replicas = at(manifests.redis(), "replicas");
    List<String> hosts =
        IntStream.range(0, replicas).mapToObj(i -> "redis-" + i + "." + service).toList();
    assertThat(manifests.environment(manifests.redis()))
        .containsEntry("REDIS_HOSTS", String.join(" ", hosts));
    assertThat(settings).containsEntry("nodes", String.join(":6379, ", hosts) + ":6379");
  }

  @Test
  void theDeploymentGetsItsConfigurationAndPassword() {
    Map<String, String> environment = manifests.environment(manifests.app());
    assertThat(manifests.mounts(manifests.app(), "shop"))
        .anyMatch(
            m -> m.contains("app/application.yml:" + environment.get("SPRING_CONFIG_LOCATION")))
        .anyMatch(
            m ->
                m.contains(
                    "app/dns.properties:" + environment.get("JDK_JAVA_OPTIONS").split("=")[1]));
    assertThat(environment).containsKey("REDIS_PASSWORD");
    assertThat(settings).containsKey("nodes").containsEntry("password", "${REDIS_PASSWORD}");
  }

  @Test
  void allPodsMeetTheRestrictedStandard() {
    List.of(manifests.redis(), manifests.app(), manifests.monitor(), manifests.admin())
        .forEach(KubernetesSampleTest::assertRestricted);
  }

  static void assertRestricted(Map<String, Object> workload) {
    Map<String, Object> pod = at(workload, "template", "spec");
    assertThat(pod)
        .doesNotContainKeys("hostNetwork", "hostPID", "hostIPC", "initContainers")
        .containsEntry("automountServiceAccountToken", false);
    Map<String, Object> security = at(pod, "securityContext");
    assertThat(security)
        .containsEntry("runAsNonRoot", true)
        .containsEntry("seccompProfile", Map.of("type", "RuntimeDefault"));
    List<Object> containers = at(pod, "containers");
    for (Object container : containers) {
      Map<String, Object> limits = at(container, "securityContext");
      assertThat(limits)
          .containsEntry("allowPrivilegeEscalation", false)
          .containsEntry("capabilities", Map.of("drop", List.of("ALL")));
    }
  }

  /** Any change of the pod template restarts all servers. */
  @Test
  void theServersPodTemplateDoesNotDependOnTheirNumber() {
    assertThat(manifests.redis().get("template").toString()).doesNotContain("redis-0");
  }

  /** Kubernetes rejects an upgrade that changes one of these fields. */
  @Test
  void theImmutableFieldsKeepTheirReleasedValues() {
    String statefulSet =
        """
        serviceName: %1$s
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: %1$s}}
        volumeClaimTemplates:
          - metadata: {name: %2$s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}
        """;
    assertContains(manifests.redis(), statefulSet.formatted("redis", "data"));
    assertContains(manifests.admin(), statefulSet.formatted("redis-admin", "saved"));
    assertContains(manifests.app(), "selector: {matchLabels: {app: shop}}");
    assertContains(manifests.monitor(), "selector: {matchLabels: {app: monitor}}");
  }

  @Test
  void redisRunsAsTheOwnerOfExistingVolumes() {
    assertContains(
        at(manifests.redis(), "template", "spec", "securityContext"),
        "{runAsUser: 999, runAsGroup: 999, fsGroup: 999}");
  }

  private static void assertContains(Map<String, Object> actual, String yaml) {
    Map<String, Object> expected = new Yaml().load(yaml);
    assertThat(actual).containsAllEntriesOf(expected);
  }

  /** Each sample has its own copy, because Kustomize reads no files outside its directory. */
  @Test
  void theComposeSampleHasTheSameScriptsAndSettings() throws IOException {
    for (String directory : List.of("redis", "app")) {
      try (Stream<Path> files = Files.list(Path.of("samples/compose", directory))) {
        assertThat(files)
            .allSatisfy(
                file ->
                    assertThat(file)
                        .hasContent(
                            KubernetesSample.read(directory + "/" + file.getFileName())
                                .replace(".redis:6379", ":6379")));
      }
    }
  }
}
