package io.github.jedisfailover.internal.program.cli.init;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Follows a certificate's issuers as OpenSSL does in Redis. Java stops at any trusted certificate
 * and ignores its dates, but OpenSSL needs valid certificates up to a trusted, self-signed root.
 *
 * @param presented the certificate, followed by the intermediate ones of its file
 */
@NullMarked
record ChainRule(List<X509Certificate> presented, List<X509Certificate> trusted, Instant now) {

  /** Returns why Redis would reject the chain. Certificates outside the chain do not matter. */
  Optional<String> problem() {
    return problem(presented.get(0), false, new HashSet<>());
  }

  private Optional<String> problem(
      X509Certificate certificate, boolean inStore, Set<X509Certificate> seen) {
    String name = "'" + certificate.getSubjectX500Principal() + "'";
    if (now.isBefore(certificate.getNotBefore().toInstant())
        || now.isAfter(certificate.getNotAfter().toInstant())) {
      return Optional.of(name + " in its chain has expired or is not yet valid");
    }
    if (trusted.contains(certificate) && issued(certificate, certificate)) {
      return Optional.empty();
    }
    seen.add(certificate);
    // OpenSSL prefers trusted issuers, and does not return to the presented ones after the first.
    boolean staysInStore = inStore || trusted.stream().anyMatch(ca -> issued(ca, certificate));
    Optional<String> problem =
        Optional.of(
            "its chain is incomplete. Add '%s' to ca.crt, and each further issuer up to the root"
                .formatted(certificate.getIssuerX500Principal()));
    for (X509Certificate issuer : staysInStore ? trusted : presented) {
      if (problem.isPresent() && !seen.contains(issuer) && issued(issuer, certificate)) {
        problem = problem(issuer, staysInStore, seen);
      }
    }
    return problem;
  }

  private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
