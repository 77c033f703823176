package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.containers.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The release {@code shop} on Docker. The test acts as controller and kubelet. */
final class ChartDeployment implements AutoCloseable {
  /** Each character is special to a shell, to Redis' configuration or to HAProxy's. */
  static final String PASSWORD = "a \"b\" $c %[d] \\n #'e";

  final ComposeProject project;
  final HelmChart.Release release;
  final List<String> servers;
  private int nextAddress = 10;

  /** Renders the chart with the values, and starts nothing. */
  ChartDeployment(RedisServers local, int nodes, String values) throws IOException {
    Path directory = local.scratch("chart");
    Object basics =
        Map.of(
            "nodes", nodes, "auth", Map.of("password", PASSWORD), "image", image(Engine.image()));
    release = new HelmChart(directory).render(new Gson().toJson(basics), values);
    project = new ComposeProject(new ChartPods(release, directory).write(), directory);
    servers = IntStream.range(0, nodes).mapToObj(i -> "shop-redis-" + i).toList();
    for (String server : servers) {
      project.place(server, nextAddress++);
    }
  }

  /** Returns the chart's values for an image. */
  static Map<String, String> image(String name) {
    int colon = name.lastIndexOf(':');
    return Map.of("repository", name.substring(0, colon), "tag", name.substring(colon + 1));
  }

  void startServers() {
    project.compose("up --detach " + String.join(" ", servers));
    awaitReady();
  }

  /** Gives each of the servers a new container and a new address, and keeps its volume. */
  void replace(List<String> replaced) throws IOException {
    project.compose("rm --stop --force " + String.join(" ", replaced));
    for (String server : replaced) {
      project.place(server, nextAddress++);
    }
    project.compose("up --detach " + String.join(" ", replaced));
  }

  void awaitReady() {
    await("all servers are ready").until(() -> servers.stream().allMatch(this::isReady));
  }

  boolean isReady(String server) {
    return project.succeeds("docker exec " + project.container(server) + " sh /etc/redis/ready.sh");
  }

  String redis(String server, String command) {
    return project.run("docker exec " + project.container(server) + " redis-cli " + command);
  }

  /** Returns when all servers have the same number of keys. */
  void write(String command) {
    String first = servers.get(0);
    await().untilAsserted(() -> assertThat(redis(first, command)).isIn("OK", "1"));
    String keys = redis(first, "DBSIZE");
    await().until(() -> servers.stream().allMatch(s -> redis(s, "DBSIZE").equals(keys)));
  }

  /** Runs a script in the server's container, and returns its output. */
  String shell(String server, String script) {
    String quoted = "'" + script.replace("'", "'\\''") + "'";
    return project.run("docker exec " + project.container(server) + " sh -c " + quoted);
  }

  String address(String server) {
    return project.run(
        "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "
            + project.container(server));
  }

  void awaitLog(String pod, String text) {
    await().untilAsserted(() -> assertThat(project.log(pod)).contains(text));
  }

  @Override
  public void close() {
    project.close();
  }
}
