package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.base.tls.Certificates;
import io.github.jedisfailover.internal.base.tls.PrivateKeys;
import io.github.jedisfailover.internal.base.tls.TlsException;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Selects each host's PEM files, and checks them for the faults that would fail a handshake. */
@NullMarked
final class CertificateFiles {
  private static final String CA = "ca.crt";
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private final Path directory;

  private CertificateFiles(Path directory) {
    this.directory = directory;
  }

  /** Returns the files by their paths in the output directory. */
  static Map<String, String> of(GroupPlan plan, Path directory) {
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException(
          "--tls must be a directory with ca.crt, certificates and keys" + Shown.was(directory));
    }
    CertificateFiles source = new CertificateFiles(directory);
    Map<String, String> files = new TreeMap<>();
    for (NodeAddress node : plan.nodes()) {
      checkSyntax(node.host());
      files.putAll(source.select(node.host(), true, plan.directory(node) + "/tls/"));
    }
    files.putAll(source.select("app", false, GroupPlan.APPLICATION + "/tls/"));
    if (plan.proxy().isPresent()) {
      files.putAll(source.select("app", false, GroupPlan.PROXY + "/tls/"));
    }
    return files;
  }

  /** Java's host name check rejects some names that resolve, whatever the certificate has. */
  private static void checkSyntax(String host) {
    try {
      if (!Hosts.isAddress(host)) {
        new SNIHostName(withoutFinalDot(host));
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "--tls needs host names with only letters, digits, '-' and '.'" + Shown.was(host), e);
    }
  }

  private static String withoutFinalDot(String host) {
    return host.replaceFirst("\\.$", "");
  }

  /** Returns the base names of the files that have the host in any spelling. */
  private Stream<String> spellings(String host) {
    return Stream.ofNullable(directory.toFile().list())
        .flatMap(Stream::of)
        .filter(file -> file.matches("[\\w:.-]+\\.crt"))
        .map(file -> file.substring(0, file.lastIndexOf('.')))
        .filter(base -> withoutFinalDot(Hosts.canonical(base)).equals(withoutFinalDot(host)))
        .sorted();
  }

  private Map<String, String> select(String owner, boolean server, String target) {
    String base =
        Stream.of(Stream.of(owner), spellings(owner), Stream.of("tls"))
            .flatMap(names -> names)
            .filter(name -> exists(name + ".crt") || exists(name + ".key"))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "--tls: %s has no certificate for %s. Add %3$s.crt and %3$s.key, or a shared tls.crt and tls.key."
                            .formatted(directory, server ? owner : "the application", owner)));
    String certificate = base + ".crt";
    String key = base + ".key";
    if (read(CA).contains("PRIVATE KEY")) {
      throw invalid(CA, "it contains a private key, which must not be copied to the hosts");
    }
    X509Certificate leaf = verified(certificate, server);
    checkChain(certificate);
    if (server) {
      checkName(certificate, leaf, owner);
    }
    checkKey(key, leaf);
    return Map.of(
        target + CA,
        read(CA),
        target + "tls.crt",
        read(certificate),
        target + "tls.key",
        read(key));
  }

  private X509Certificate verified(String file, boolean server) {
    X509Certificate[] chain = certificates(file).toArray(X509Certificate[]::new);
    String problem = "it has expired or is not yet valid";
    try {
      chain[0].checkValidity();
      problem =
          "it must be signed by ca.crt and allow client authentication, which replicas also use";
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(Certificates.store(certificates(CA)));
      X509TrustManager trust = (X509TrustManager) factory.getTrustManagers()[0];
      trust.checkClientTrusted(chain, "UNKNOWN"); // The key exchange of TLS 1.3.
      if (server) {
        problem = "it must allow server authentication";
        trust.checkServerTrusted(chain, "UNKNOWN");
      }
      return chain[0];
    } catch (GeneralSecurityException | IOException e) {
      throw invalid(file, problem + " (" + e.getMessage() + ")", e);
    }
  }

  private void checkChain(String file) {
    // OpenSSL also ends a chain at a certificate with explicit trust settings.
    if (!read(CA).contains("BEGIN TRUSTED CERTIFICATE")) {
      Optional<String> problem =
          new ChainRule(certificates(file), certificates(CA), MonotonicClock.SYSTEM.wallNow())
              .problem();
      if (problem.isPresent()) {
        throw invalid(file, problem.get());
      }
    }
  }

  private void checkName(String file, X509Certificate leaf, String host) {
    try {
      List<String> names = names(leaf, Hosts.isAddress(host) ? IP_ADDRESS : DNS_NAME);
      String wanted = withoutFinalDot(host);
      if (!names.contains(wanted) && !names.contains(wanted.replaceFirst("^[^.]+\\.", "*."))) {
        throw invalid(
            file,
            "it is not valid for %1$s. Add %2$s:%1$s to its subjectAltName"
                .formatted(wanted, Hosts.isAddress(host) ? "IP" : "DNS"));
      }
    } catch (GeneralSecurityException e) {
      throw invalid(file, "its subjectAltName is damaged", e);
    }
  }

  /** As in Java's host name check, the common name counts only if there is no DNS name. */
  private static List<String> names(X509Certificate leaf, int type)
      throws GeneralSecurityException {
    List<String> names =
        Stream.ofNullable(leaf.getSubjectAlternativeNames())
            .flatMap(Collection::stream)
            .filter(entry -> entry.get(0).equals(type))
            .map(entry -> Hosts.canonical(entry.get(1).toString()))
            .toList();
    Matcher common =
        Pattern.compile("(?:^|,)CN=([^,]+)").matcher(leaf.getSubjectX500Principal().getName());
    return names.isEmpty() && type == DNS_NAME && common.find()
        ? List.of(common.group(1).toLowerCase(Locale.ROOT))
        : names;
  }

  private void checkKey(String file, X509Certificate leaf) {
    String pem = read(file);
    if (pem.contains("ENCRYPTED")) {
      throw invalid(file, "it is encrypted. Decrypt it with 'openssl pkey'");
    }
    try {
      if (!PrivateKeys.belong(PrivateKeys.read(pem, Optional.empty()), leaf.getPublicKey())) {
        throw invalid(file, "it is not the key of the certificate");
      }
    } catch (TlsException e) {
      throw invalid(file, String.valueOf(e.getMessage()), e);
    }
  }

  private List<X509Certificate> certificates(String file) {
    try {
      return Certificates.read(read(file));
    } catch (TlsException e) {
      throw invalid(file, String.valueOf(e.getMessage()), e);
    }
  }

  private boolean exists(String file) {
    return Files.exists(directory.resolve(file), LinkOption.NOFOLLOW_LINKS);
  }

  private String read(String file) {
    try {
      return new String(Files.readAllBytes(directory.resolve(file)), StandardCharsets.UTF_8)
          .replace("\uFEFF", "");
    } catch (IOException e) {
      throw invalid(file, OutputDirectory.reason(e), e);
    }
  }

  private IllegalArgumentException invalid(String file, String problem) {
    return invalid(file, problem, null);
  }

  private IllegalArgumentException invalid(String file, String problem, @Nullable Exception cause) {
    return new IllegalArgumentException(
        "--tls cannot use " + directory.resolve(file) + ": " + problem + ".", cause);
  }
}
