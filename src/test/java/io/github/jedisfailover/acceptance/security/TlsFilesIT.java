package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.tls.Certificates;
import io.github.jedisfailover.internal.base.tls.ReloadingStore;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.sentinel.tls.OpenSsl;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.ProductionAccess;
import io.github.jedisfailover.testsupport.TlsSecret;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * Certificate files as operators save and renew them, against a server that requires mutual TLS.
 */
@NeedsRedis7("ACL rules for subcommands")
@Tag("client")
class TlsFilesIT {
  @TempDir Path directory;
  private TlsSecret secret;
  private Map<String, Object> stores;
  private RedisServers servers;
  private RedisNode node;

  @BeforeEach
  void start() throws IOException {
    ProductionAccess access = ProductionAccess.create(directory);
    secret = access.secret();
    stores = secret.stores();
    servers = RedisServers.open(access);
    node = servers.start();
  }

  @AfterEach
  void stop() {
    if (servers != null) {
      servers.close();
    }
  }

  private JedisClientConfig config() {
    stores.putAll(Map.of("user", "app", "password", "app-secret"));
    return TlsSecret.config(stores);
  }

  private void connects(JedisClientConfig config) {
    ping("localhost", node.port(), config);
  }

  private static void ping(String host, int port, JedisClientConfig config) {
    try (Jedis jedis = new Jedis(new HostAndPort(host, port), config)) {
      assertThat(jedis.ping()).isEqualTo("PONG");
    }
  }

  private String text(String name) throws IOException {
    return Files.readString(secret.file(name));
  }

  private void save(String setting, String text) throws IOException {
    stores.put(setting, Files.writeString(directory.resolve(setting), text));
  }

  private void convert(String setting, String command) {
    new OpenSsl(secret.directory()).run(command + " -out " + setting);
    stores.put(setting, secret.file(setting));
  }

  private String otherFile(String name) throws IOException {
    return Files.readString(TlsSecret.create(directory.resolve("other")).file(name));
  }

  private void rejected(String message) {
    assertThatThrownBy(this::config)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void pemIsReadAsEditorsAndTemplatesSaveIt() throws IOException {
    String bundle = otherFile("ca.crt") + text("ca.crt");
    List<UnaryOperator<String>> forms =
        List.of(
            pem -> pem,
            pem -> "\uFEFF" + pem.replace("\n", "\r\n"),
            pem -> pem.indent(4),
            pem -> pem.replace("\n", " "),
            pem -> pem.replace("\n", "\\n"),
            pem -> pem.replace("-\n-", "--").strip(),
            pem -> "# Zürich\nBag Attributes\n  friendlyName: redis\n" + pem + "---\n");
    for (UnaryOperator<String> form : forms) {
      save("trustStore", form.apply(bundle));
      save("keyStore", form.apply(text("tls.crt")));
      save("keyFile", form.apply(text("tls.key")));
      connects(config());
    }
    Files.writeString(directory.resolve("trustStore"), bundle, StandardCharsets.UTF_16);
    connects(config());
  }

  @Test
  void oneFileMayHoldTheKeyAndTheChainInAnyOrder() throws IOException {
    stores.remove("keyFile");
    save("keyStore", text("tls.crt") + text("tls.key"));
    connects(config());
    save("keyStore", text("tls.key") + text("ca.crt") + text("tls.crt"));
    connects(config());
  }

  @Test
  void theOtherFormatsOfOpenSslAreRead() {
    for (String form : List.of("-outform DER", "-text", "-addtrust serverAuth")) {
      convert("trustStore", "x509 -in ca.crt " + form);
      connects(config());
    }
    convert("keyFile", "ec -in tls.key");
    connects(config());
    convert("keyFile", "pkcs8 -topk8 -in tls.key -passout pass:secret");
    rejected("it is encrypted and its password is not set");
    stores.put("keyStorePassword", "secret");
    connects(config());
    stores.remove("keyFile");
    convert("keyStore", "pkcs12 -export -in tls.crt -inkey tls.key -passout pass:secret");
    connects(config());
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "PKCS12"})
  void javaStoresAreRead(String type) throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setCertificateEntry("ca", Certificates.read(text("ca.crt")).get(0));
    try (OutputStream out = Files.newOutputStream(secret.file("ca.crt"))) {
      store.store(out, "secret".toCharArray());
    }
    if ("JKS".equals(type)) {
      connects(config());
    } else {
      rejected("Set the store password");
    }
    stores.put("trustStorePassword", "wrong");
    rejected("and the store password");
    stores.put("trustStorePassword", "secret");
    connects(config());
  }

  @Test
  void invalidFilesStopTheStart() throws IOException {
    save("trustStore", "");
    rejected(
        "trustStore " + directory.resolve("trustStore") + " cannot be loaded: the file is empty");
    save("trustStore", text("tls.key"));
    rejected("no PEM certificate");
    for (int length : new int[] {7, 100}) {
      save("trustStore", text("ca.crt") + text("ca.crt").substring(0, length));
      rejected("the file is incomplete");
    }
    save("keyFile", otherFile("tls.key"));
    rejected("the private key does not match the certificate");
    stores.remove("keyFile");
    rejected("Set keyFile");
    stores = secret.stores();
    stores.remove("keyStore");
    rejected("keyStore must be set when keyFile is set");
  }

  @Test
  void eachVerifyModeChecksWhatItShould() throws IOException {
    assertThatThrownBy(() -> ping("127.0.0.1", node.port(), config()))
        .hasRootCauseInstanceOf(CertificateException.class);
    stores.put("tlsVerify", "ca");
    ping("127.0.0.1", node.port(), config());
    save("trustStore", otherFile("ca.crt"));
    assertThatThrownBy(() -> connects(config())).hasStackTraceContaining("PKIX");
    stores.put("tlsVerify", "insecure");
    ping("127.0.0.1", node.port(), config());
  }

  @Test
  void aStoreIsParsedAgainOnlyWhenItsContentChanges() throws IOException {
    ReloadingStore<?> store = ReloadingStore.trust("trustStore", secret.file("ca.crt"), null);
    Object parsed = store.current();
    Files.writeString(secret.file("ca.crt"), text("ca.crt"));
    assertThat(store.current()).isSameAs(parsed);
    FileTime time = Files.getLastModifiedTime(secret.file("ca.crt"));
    secret.renew();
    Files.setLastModifiedTime(secret.file("ca.crt"), time);
    assertThat(store.current()).isNotSameAs(parsed);
  }

  /** Without its session cache, Redis aborts a handshake that tries to resume a session. */
  @ParameterizedTest
  @CsvSource({"TLSv1.2, yes", "TLSv1.2, no", "TLSv1.3, yes", "TLSv1.3, no"})
  void laterConnectionsWorkWithAndWithoutTheServersSessionCache(String protocol, String caching) {
    JedisClientConfig config = config();
    node.command("CONFIG", "SET", "tls-protocols", protocol, "tls-session-caching", caching);
    for (int i = 0; i < 4; i++) {
      connects(config);
    }
  }

  @Test
  void anUnfinishedRenewalKeepsTheLastValidFiles() throws IOException {
    JedisClientConfig config = config();
    String certificate = otherFile("tls.crt");
    try (LogLines log = LogLines.from(Level.INFO)) {
      for (String part : List.of("", certificate.substring(0, 200), certificate)) {
        Files.writeString(secret.file("tls.crt"), part);
        connects(config);
        connects(config);
      }
      assertThat(log.with("previous version")).hasSize(3);
      Files.delete(secret.file("..data/ca.crt"));
      connects(config);
      connects(config);
      assertThat(log.with("cannot be read")).hasSize(1);
      assertThat(log.with("Reloaded")).isEmpty();
    }
    secret.renew();
    node.kill();
    node.start();
    connects(config);
  }

  @Test
  void theMonitorsPortUsesRenewedFiles() throws IOException {
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Map<String, Object> listener = secret.stores();
    listener.putAll(Map.of("port", port, "clients", "required"));
    try (RedisServers plain = RedisServers.open();
        RedisFailoverClient voter =
            RedisFailoverClient.builder()
                .nodes(plain.start().address())
                .settings(
                    Map.of(
                        "monitors",
                        "localhost:" + port,
                        "listen",
                        "localhost:" + port,
                        "voterTls",
                        stores,
                        "listener",
                        Map.of("tls", listener)))
                .build()) {
      ping("localhost", port, TlsSecret.config(stores));
      secret.renew();
      ping("localhost", port, TlsSecret.config(stores));
      assertThat(voter.ping()).isEqualTo("PONG");
    }
  }

  @Test
  void theCommandLineReportsATlsMismatch() {
    reports("the port requires TLS, so add --tls", "status --nodes " + node);
    reports("the port requires TLS, so add --sentinel-tls", "status --sentinels " + node);
    try (RedisServers plain = RedisServers.open()) {
      reports(
          "the port does not use TLS, so omit --tls",
          "status --tls --timeout 300ms --nodes " + plain.start());
    }
  }

  private static void reports(String message, String command) {
    await()
        .untilAsserted(
            () -> assertThat(Printed.here(command.split(" ")).toString()).contains(message));
  }
}
