package io.actormesh.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretAuthorityTest {

  private static final MeshSecret OLD = new MeshSecret("0123456789abcdef".repeat(4));
  private static final MeshSecret NEW = new MeshSecret("fedcba9876543210".repeat(4));

  @Test
  void derivationsAreStableBecauseReleasesShareAMesh() throws Exception {
    assertThat(new SecretAuthority(OLD).certificate().getSubjectX500Principal().getName())
        .isEqualTo("CN=Actormesh authority 519c7e23a65d363e0a5030ab9b28aecb");
    assertThat(OLD.adminToken())
        .isEqualTo("e02b79c07bec6f44ed94b6df9922d9804fbf1d62c1080b109027fd46b8b888b1");
  }

  @Test
  void everySeedYieldsAMatchingKeyPair() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    byte[] seed = new byte[64];
    for (int i = 0; i < 30; i++) {
      KeyPair keys = SeededKeys.of(seed);
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(keys.getPrivate());
      byte[] signed = signature.sign();
      signature.initVerify(keys.getPublic());

      assertThat(signature.verify(signed)).as("seed %d", i).isTrue();
      random.nextBytes(seed);
    }
  }

  @Test
  void firstSecretSignsAndAllAreTrusted() throws Exception {
    verify(credentials(OLD), credentials(OLD));
    verify(credentials(OLD, NEW), credentials(NEW));
    verify(credentials(NEW), credentials(NEW, OLD));

    assertThatThrownBy(() -> verify(credentials(NEW), credentials(OLD, NEW)))
        .isInstanceOf(CertificateException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.6, 10.0.0.6",
    "fd00::6, fd00:0:0:0:0:0:0:6",
    "n1.shop.example., n1.shop.example"
  })
  void certificateNamesTheHostAndTheLoopbackInterface(String host, String name) throws Exception {
    X509Certificate issued = new SecretAuthority(OLD).issue(host).certificate();

    assertThat(issued.getSubjectAlternativeNames().stream().map(each -> each.get(1).toString()))
        .contains(name, "actormesh", "localhost", "127.0.0.1");
  }

  @Test
  void removedSecretIsRevokedEvenIfAnotherLineIsMalformed(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("secret"), NEW.text() + "\n" + OLD.text());
    var loaded =
        ReloadingCredentials.load(
            "test",
            new SecretSource(List.of(), Optional.of(file), "localhost"),
            Duration.ZERO,
            InstantSource.system());

    Files.writeString(file, NEW.text() + "\nmistyped");
    loaded.refresh();
    loaded.refresh();

    assertThat(loaded.current().authorityIds()).isEqualTo(credentials(NEW).authorityIds());
    assertThat(loaded.warnings())
        .singleElement()
        .asString()
        .contains("secret:2")
        .doesNotContain("mistyped");
  }

  private static Credentials credentials(MeshSecret... secrets) throws TlsFileException {
    return new SecretSource(List.of(secrets), Optional.empty(), "10.0.0.6").read(Instant.EPOCH);
  }

  private static void verify(Credentials node, Credentials peer) throws CertificateException {
    X509Certificate[] chain = peer.identity().orElseThrow().chain().toArray(X509Certificate[]::new);
    ((X509TrustManager) node.trustManagers()[0]).checkClientTrusted(chain, "EC");
  }
}
