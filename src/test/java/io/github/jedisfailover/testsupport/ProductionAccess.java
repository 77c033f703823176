package io.github.jedisfailover.testsupport;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Servers with the files of {@code samples/production}, and one more user for the test kit. */
public record ProductionAccess(TlsSecret secret, Path users, List<String> lines) implements Access {
  public static final Path SAMPLE = Path.of("samples", "production");

  public static ProductionAccess create(Path directory) throws IOException {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    return new ProductionAccess(
        TlsSecret.create(directory.resolve("tls")),
        Files.writeString(
            directory.resolve("users.acl"),
            Files.readString(SAMPLE.resolve("users.acl")) + "user kit on >kit ~* &* +@all\n"),
        (Files.readString(SAMPLE.resolve("redis.conf"))
                + Files.readString(SAMPLE.resolve("node.conf")))
            .lines()
            .toList());
  }

  @Override
  public List<String> serverArguments(NodeAddress address) {
    return lines.stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        // The test kit chooses the address and the files.
        .filter(line -> !line.matches("(bind|replica-announce-ip|dir|logfile|pidfile) .*"))
        .flatMap(line -> Stream.of(("--" + line).split(" ")))
        .map(
            word ->
                word.replace("6379", "" + address.port())
                    .replace("/etc/jedis-failover/shop", users.getParent().toString()))
        .toList();
  }

  @Override
  public DefaultJedisClientConfig.Builder client() {
    Map<String, Object> settings = secret.stores();
    settings.putAll(Map.of("tlsVerify", "ca", "user", "kit", "password", "kit"));
    return DefaultJedisClientConfig.builder().from(TlsSecret.config(settings));
  }

  /** Renews all files, after which these servers accept no connection with the old ones. */
  public void renew(List<RedisNode> nodes) throws IOException {
    List<Jedis> connections =
        nodes.stream()
            .map(node -> new Jedis(new HostAndPort("localhost", node.port()), client().build()))
            .toList();
    try {
      secret.renew();
      connections.forEach(c -> c.configSet("tls-cert-file", secret.file("tls.crt").toString()));
    } finally {
      connections.forEach(Jedis::close);
    }
  }
}
