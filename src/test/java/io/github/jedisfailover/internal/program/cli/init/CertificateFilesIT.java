package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init --tls} with the certificates that the manual's script creates. */
class CertificateFilesIT {
  @TempDir Path directory;

  private Printed init(String change) throws IOException {
    SearchPath.assumeInstalled("openssl");
    String page = Files.readString(Path.of("src/site/markdown/reference/init.md"));
    Files.writeString(
        directory.resolve("make.sh"), page.replaceFirst("(?s).*?(#!/bin/sh.*?)```.*", "$1"));
    try (Shell shell = new Shell(directory, "Redis 7.0")) {
      shell.run("sh make.sh a.test 10.0.0.1 fd00::1 app; " + change);
    }
    return Printed.here(
        "init",
        "--name=shop",
        "--nodes=A.test,10.0.0.1,[fd00::1]",
        "--tls=" + directory.resolve("certs"),
        "--output=" + directory.resolve("out"));
  }

  @Test
  void eachHostGetsOnlyItsOwnKey() throws IOException {
    init("sh make.sh '*.test'; cd certs; rm a.test.*; mv ./*.test.crt tls.crt; mv ./*.test.key tls.key")
        .ends(0);
    Map.of("a.test", "tls", "fd00__1", "fd00::1", "application", "app")
        .forEach(
            (target, source) -> {
              Path tls = directory.resolve("out/" + target + "/tls");
              assertThat(tls.toFile().list()).containsOnly("ca.crt", "tls.crt", "tls.key");
              assertThat(tls.resolve("tls.key"))
                  .hasSameTextualContentAs(directory.resolve("certs/" + source + ".key"));
            });
  }

  @Test
  void aFileMayHaveItsHostInAnotherSpelling() throws IOException {
    init("rm certs/a.* certs/fd00*; sh make.sh A.Test FD00:0:0:0:0:0:0:1").ends(0);
  }

  /** The hosts' certificates are signed by "issuer", and OpenSSL must reach the same verdict. */
  @Tag("deploy")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          issuer root                 |                |
          root                        | issuer         |
          old-root other issuer root  |                |
          old-issuer issuer root      |                |
          issuer root                 | old-issuer     |
          issuer                      |                | Add 'CN=root' to ca.crt
          issuer other                | issuer root    | Add 'CN=root' to ca.crt
          issuer old-root             |                | root' in its chain has expired
          old-issuer root             |                | issuer' in its chain has expired
          leaf-issuer root            |                | must be signed by ca.crt
          """)
  void theChainInUseMustBeCompleteAndValid(String trusted, String presented, String problem)
      throws IOException {
    Printed printed =
        init(
            """
            cd certs
            sign() {
              file=$1 name=$2 days=$3; echo basicConstraints=critical,CA:$4 >ext; shift 4
              [ -e $name.key ] || openssl ecparam -name prime256v1 -genkey -out $name.key
              openssl req -new -key $name.key -subj /CN=$name | openssl x509 -req -days $days -extfile ext "$@" -out $file
            }
            sign root root 9 TRUE -signkey root.key; sign old-root root -1 TRUE -signkey root.key
            sign other other -1 TRUE -signkey other.key
            by='-CA root -CAkey root.key -CAcreateserial'
            sign issuer issuer 9 TRUE $by; sign old-issuer issuer -1 TRUE $by; sign leaf-issuer issuer 9 FALSE $by
            cp issuer ca.crt; cp issuer.key ca.key
            (cd ..; sh make.sh a.test 10.0.0.1 fd00::1 app)
            for file in *.crt; do cat /dev/null %s >>$file; done
            cat %s >ca.crt
            if openssl verify -CAfile ca.crt -untrusted app.crt app.crt; then touch ../verified; fi
            """
                .formatted(presented == null ? "" : presented, trusted));
    assertThat(Files.exists(directory.resolve("verified"))).isEqualTo(problem == null);
    if (problem == null) {
      printed.ends(0);
    } else {
      assertThat(printed.ends(2).err()).containsIgnoringWhitespaces(problem);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rm certs/ca.crt                   | ca.crt: no such file
          rm certs/app.*                    | no certificate for the application
          echo text >certs/app.crt          | no PEM certificate
          cp certs/app.key certs/a.test.key | not the key of the certificate
          cp certs/app.crt certs/a.test.crt | Add DNS:a.test
          cat certs/ca.key >>certs/ca.crt   | contains a private key
          rm certs/ca.*; sh make.sh         | must be signed by ca.crt
          rm certs/a.*; sed -i s/,clientAuth// make.sh; sh make.sh a.test | TLS client authentication
          rm certs/a.*; sed -i s/serverAuth,// make.sh; sh make.sh a.test | allow server authentication
          """)
  void unusableFilesAreRejected(String change, String message) throws IOException {
    assertThat(init(change).ends(2).err()).containsIgnoringWhitespaces(message);
    assertThat(directory.resolve("out")).doesNotExist();
  }
}
