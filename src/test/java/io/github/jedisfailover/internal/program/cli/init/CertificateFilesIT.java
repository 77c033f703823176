package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
