package io.actormesh.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.test.OpenSsl;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests loading certificate files in the formats that real issuers and tools produce. */
class CertificateFilesTest {

  private final Instant now = InstantSource.system().instant().plusSeconds(3600);

  @TempDir Path folder;

  private OpenSsl openssl;

  @BeforeEach
  void createAuthorities() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("root");
    openssl.signed("root", "middle", "/CN=middle", "basicConstraints=CA:TRUE");
    openssl.signed("middle", "leaf", "/CN=leaf", "subjectAltName=DNS:leaf");
  }

  private Credentials read(String certificates, String key, Instant now) throws TlsFileException {
    return Credentials.read(
        CredentialFiles.ofNode(
            openssl.file(certificates), openssl.file(key), openssl.file("root.pem")),
        now);
  }

  private void selfSigned(String name, String subject, int days) throws Exception {
    openssl.run(
        "openssl req -x509 -newkey %s -nodes -subj %s -days %d -keyout %s.key -out %s.pem"
            .formatted(OpenSsl.EC, subject, days, name, name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "leaf.pem leaf.pem middle.pem middle.pem",
        "middle.pem leaf.pem",
        "leaf.pem middle.pem old.pem"
      })
  void acceptsDuplicatesReorderedChainAndExpiredRoot(String parts) throws Exception {
    selfSigned("old", "/CN=old-root", 1);
    openssl.run("cat " + parts + " > chain.pem");

    Credentials read = read("chain.pem", "leaf.key", now.plus(Duration.ofDays(1)));

    assertThat(read.identity().orElseThrow().chain())
        .extracting(PemCertificates::name)
        .containsExactly("CN=leaf", "CN=middle");
  }

  @Test
  void rejectsSelfSignedCertificateWithoutSubject() throws Exception {
    selfSigned("nameless", "/", 1);

    assertThatThrownBy(() -> read("nameless.pem", "nameless.key", now))
        .isInstanceOfSatisfying(
            TlsFileException.class,
            failure ->
                assertThat(failure.describe("tls")).contains("Empty issuer DN", "a subject"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "subjectAltName=URI:spiffe://shop/a\nbasicConstraints=CA:TRUE",
        "subjectAltName=URI:spiffe://shop/a\nkeyUsage=digitalSignature,keyCertSign",
        "subjectAltName=URI:spiffe://shop/a,URI:spiffe://shop/b"
      })
  void rejectsInvalidSpiffeLeafAsLocalAndAsPeerCertificate(String extensions) throws Exception {
    openssl.signed("root", "bad", "/CN=bad", extensions);
    openssl.signed("root", "good", "/CN=good", "subjectAltName=URI:spiffe://shop/a");
    PeerTrust trust =
        PeerTrust.of(
            read("good.pem", "good.key", now), peer -> Optional.empty(), (peer, reason) -> {});
    X509Certificate[] bad =
        PemCertificates.read(TlsFileException.Part.CERTIFICATE, openssl.file("bad.pem"), "")
            .toArray(X509Certificate[]::new);

    assertThatThrownBy(() -> read("bad.pem", "bad.key", now)).hasMessageContaining("SPIFFE ID");
    assertThatThrownBy(() -> trust.checkClientTrusted(bad, "EC")).hasMessageContaining("SPIFFE ID");
  }

  @Test
  void warnsOnlyInLastFifthOfShortCertificateLifetime() throws Exception {
    selfSigned("daily", "/CN=daily", 1);
    AtomicReference<Instant> now =
        new AtomicReference<>(InstantSource.system().instant().plus(Duration.ofHours(18)));
    ReloadingCredentials credentials =
        ReloadingCredentials.load(
            "ingress",
            CredentialFiles.ofServer(openssl.file("daily.pem"), openssl.file("daily.key")),
            ReloadingCredentials.WARN_BEFORE,
            now::get);
    assertThat(credentials.warnings()).isEmpty();

    now.updateAndGet(time -> time.plus(Duration.ofHours(2)));

    assertThat(credentials.warnings()).singleElement().asString().contains("expires at");
  }
}
