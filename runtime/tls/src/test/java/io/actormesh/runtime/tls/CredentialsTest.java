package io.actormesh.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.tls.TlsFileException.Part;
import io.actormesh.test.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsTest {

  private static final InstantSource CLOCK = InstantSource.system();

  @TempDir private static Path folder;
  private static OpenSsl openssl;

  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("root");
    openssl.authority("other");
    openssl.signed("root", "middle", OpenSsl.EC, "/CN=middle", "basicConstraints=CA:true");
    openssl.signed("middle", "leaf", OpenSsl.EC, "/CN=node", "");
    openssl.signed("root", "rsa", OpenSsl.RSA, "/CN=node", "");
    openssl.signed("root", "ed", "ed25519", "/CN=node", "");
    openssl.signed("root", "server", OpenSsl.EC, "/CN=node", "extendedKeyUsage=serverAuth");
    openssl.run(
        """
        cat leaf.pem middle.pem > chain.pem
        cat middle.pem leaf.pem > reversed.pem
        cat other.pem root.pem > both.pem
        openssl x509 -in root.pem -outform der -out root.der
        openssl rsa -in rsa.key -traditional -out rsa.pkcs1
        openssl ec -in leaf.key -out leaf.sec1
        (openssl ecparam -name prime256v1; cat leaf.sec1) > leaf.both
        openssl pkey -in rsa.key -aes256 -passout pass:secret -out rsa.encrypted
        openssl rsa -in rsa.key -traditional -aes256 -passout pass:secret -out rsa.old
        head -c 300 rsa.pem > half.pem
        head -c 300 rsa.key > half.key
        (cat root.pem; head -c 300 other.pem) > half-both.pem
        : > empty
        echo nothing > nothing
        printf -- '-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----\\n' > malformed
        printf -- '-----BEGIN EC PRIVATE KEY-----\\nAAAA\\n-----END EC PRIVATE KEY-----\\n' > malformed.key
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "chain.pem, leaf.key, root.pem, 2, 1",
    "reversed.pem, leaf.key, root.pem, 2, 1",
    "chain.pem, leaf.sec1, both.pem, 2, 2",
    "chain.pem, leaf.both, both.pem, 2, 2",
    "leaf.pem, leaf.key, middle.pem, 1, 1",
    "rsa.pem, rsa.key, both.pem, 1, 2",
    "rsa.pem, rsa.pkcs1, root.pem, 1, 1",
    "ed.pem, ed.key, root.pem, 1, 1"
  })
  void readsEveryKeyFormatWithChainAndAllAuthorities(
      String certificate, String key, String authorities, int chain, int trusted) throws Exception {
    Credentials read = read(certificate, key, authorities);

    assertThat(read.identity().orElseThrow().chain()).hasSize(chain);
    assertThat(read.authorities()).hasSize(trusted);
    assertThat(read.expiry().orElseThrow()).isAfter(CLOCK.instant().plus(Duration.ofDays(19)));
  }

  @ParameterizedTest
  @CsvSource({
    "missing, rsa.key, root.pem, CERTIFICATE, does not exist or is not readable",
    "rsa.pem, missing, root.pem, KEY, does not exist or is not readable",
    "rsa.pem, rsa.key, missing, AUTHORITIES, does not exist or is not readable",
    "empty, rsa.key, root.pem, CERTIFICATE, is empty",
    "nothing, rsa.key, root.pem, CERTIFICATE, no certificate",
    "rsa.pem, rsa.key, root.der, AUTHORITIES, no certificate in PEM format",
    "malformed, rsa.key, root.pem, CERTIFICATE, malformed certificate",
    "half.pem, rsa.key, root.pem, CERTIFICATE, truncated PEM block",
    "rsa.pem, half.key, root.pem, KEY, truncated PEM block",
    "rsa.pem, rsa.key, half-both.pem, AUTHORITIES, truncated PEM block",
    "rsa.pem, nothing, root.pem, KEY, no private key",
    "rsa.pem, malformed.key, root.pem, KEY, malformed key",
    "leaf.pem, rsa.key, middle.pem, KEY, does not match the certificate",
    "rsa.pem, rsa.encrypted, root.pem, KEY, encrypted key",
    "rsa.pem, rsa.old, root.pem, KEY, encrypted key",
    "leaf.pem, leaf.key, root.pem, CERTIFICATE, not signed by a CA in",
    "rsa.pem, rsa.key, other.pem, CERTIFICATE, not signed by a CA in",
    "server.pem, server.key, root.pem, CERTIFICATE, lacks the extended key usage clientAuth",
  })
  void rejectsUnusableFileWithPathReasonAndFix(
      String certificate, String key, String authorities, Part part, String problem) {
    assertThatThrownBy(() -> read(certificate, key, authorities))
        .asInstanceOf(InstanceOfAssertFactories.type(TlsFileException.class))
        .satisfies(
            failure -> {
              assertThat(failure.part()).isEqualTo(part);
              assertThat(failure.getMessage()).contains(problem, folder.toString());
              assertThat(failure.describe("a.section")).startsWith("a.section." + part.key());
              assertThat(failure.fix()).isNotEmpty();
            });
  }

  @Test
  void rejectsCertificateOutsideValidityPeriod() {
    CredentialFiles files =
        CredentialFiles.ofServer(openssl.file("rsa.pem"), openssl.file("rsa.key"));
    Instant late = CLOCK.instant().plus(Duration.ofDays(21));
    Instant early = CLOCK.instant().minus(Duration.ofDays(1));

    assertThatThrownBy(() -> Credentials.read(files, late)).hasMessageContaining("expired at");
    assertThatThrownBy(() -> Credentials.read(files, early))
        .hasMessageContaining("is not valid before");
  }

  @Test
  void clientCertificateNeedNotBeSignedByTrustedCa() throws Exception {
    CredentialFiles client =
        new CredentialFiles(
            Optional.of(openssl.file("server.pem")),
            Optional.of(openssl.file("server.key")),
            Optional.of(openssl.file("other.pem")),
            false);

    assertThat(Credentials.read(client, CLOCK.instant()).authorities()).hasSize(1);
  }

  @Test
  void ignoresTextOutsidePemBlocks() throws Exception {
    String certificate = Files.readString(openssl.file("rsa.pem"));
    Files.writeString(openssl.file("commented.pem"), "issued by us\r\n" + certificate + "\nend\n");

    assertThat(read("commented.pem", "rsa.key", "root.pem").identity()).isPresent();
  }

  private static Credentials read(String certificate, String key, String authorities)
      throws TlsFileException {
    return Credentials.read(
        CredentialFiles.ofNode(
            openssl.file(certificate), openssl.file(key), openssl.file(authorities)),
        CLOCK.instant());
  }
}
