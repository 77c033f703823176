package io.github.jedisfailover.testsupport;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.program.sentinel.tls.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.JedisClientConfig;

/**
 * A directory with {@code ca.crt}, {@code tls.crt} and {@code tls.key}, laid out and updated as
 * Kubernetes does with a Secret.
 */
public record TlsSecret(Path directory) {
  private static final String NEW =
      "req -x509 -nodes -days 2 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1";

  /** Creates the files, or skips the test if the machine has no OpenSSL. */
  public static TlsSecret create(Path directory) throws IOException {
    assumeFalse(OpenSsl.missing(), "skipped: no openssl on the PATH");
    TlsSecret secret = new TlsSecret(Files.createDirectories(directory));
    secret.renew();
    for (String name : List.of("ca.crt", "tls.crt", "tls.key")) {
      Files.createSymbolicLink(secret.file(name), Path.of("..data", name));
    }
    return secret;
  }

  /** Swaps in a new CA, and a certificate for localhost that an intermediate CA has signed. */
  public void renew() throws IOException {
    Path version = Files.createTempDirectory(directory, "..version");
    Files.writeString(version.resolve("middle.ext"), "basicConstraints=critical,CA:true");
    Files.writeString(version.resolve("tls.ext"), "subjectAltName=DNS:localhost");
    OpenSsl openSsl =
        new OpenSsl(version)
            .run(NEW + " -subj /CN=ca" + version.getFileName() + " -keyout ca.key -out ca.crt");
    sign(openSsl, "middle", "ca");
    sign(openSsl, "tls", "middle");
    Files.write(
        version.resolve("tls.crt"),
        Files.readAllBytes(version.resolve("middle.crt")),
        StandardOpenOption.APPEND);
    Files.move(
        Files.createSymbolicLink(file("..data_tmp"), version.getFileName()),
        file("..data"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static void sign(OpenSsl openSsl, String name, String issuer) {
    openSsl
        .run(
            NEW.replace("-x509", "-new")
                + " -subj /CN=%1$s -keyout %1$s.key -out request".formatted(name))
        .run(
            "x509 -req -in request -set_serial 2 -days 2 -extfile %1$s.ext -out %1$s.crt -CA %2$s.crt -CAkey %2$s.key"
                .formatted(name, issuer));
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  /** Returns the client's settings for these files, in a modifiable map. */
  public Map<String, Object> stores() {
    return new HashMap<>(
        Map.of(
            "trustStore", file("ca.crt"), "keyStore", file("tls.crt"), "keyFile", file("tls.key")));
  }

  /** Returns the connection settings that the library makes of these TLS settings. */
  public static JedisClientConfig config(Map<String, Object> stores) {
    NamedSettings settings = new NamedSettings(new ClientDraft());
    settings.add(Map.of("nodes", "localhost:1", "tls", "true"));
    stores.forEach((name, value) -> settings.add(Map.of(name, value.toString())));
    return settings.build().clientConfig();
  }
}
