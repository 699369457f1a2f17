package io.actormesh.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadingCredentialsTest {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private static Path folder;
  private static OpenSsl openssl;

  private Instant now = Instant.now();
  private ReloadingCredentials credentials;

  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("old");
    openssl.authority("new");
    openssl.signed("old", "first", OpenSsl.EC, "/CN=first", "");
    openssl.signed("old", "second", OpenSsl.EC, "/CN=second", "");
    openssl.signed("new", "third", OpenSsl.EC, "/CN=third", "");
  }

  @BeforeEach
  void load() throws Exception {
    installCertificate("first");
    openssl.replace("ca.pem", "old.pem");
    credentials =
        ReloadingCredentials.load(
            "a test",
            CredentialFiles.ofNode(
                openssl.file("own.pem"), openssl.file("own.key"), openssl.file("ca.pem")),
            Duration.ofDays(14),
            () -> now);
  }

  @Test
  void reloadsChangedFilesOnceTheyAreStableForTwoPolls() throws Exception {
    List<Credentials> notified = new ArrayList<>();
    credentials.onChange(notified::add);
    Supplier<String> derived = credentials.derived(each -> name(each) + "!");
    openssl.replace("own.pem", "second.pem");
    credentials.refresh();
    openssl.replace("own.key", "second.key");
    credentials.refresh();
    assertThat(derived.get()).isEqualTo("first!");
    assertThat(credentials.warnings()).isEmpty();

    credentials.refresh();

    assertThat(derived.get()).isEqualTo("second!");
    assertThat(notified).containsExactly(credentials.current());
    assertThat(credentials.reloads()).isEqualTo(1);
  }

  @Test
  void unusableFileKeepsPreviousCredentialsAndWarnsUntilRepaired() throws Exception {
    Files.writeString(openssl.file("own.pem"), "");
    refreshTwice();

    assertThat(name(credentials.current())).isEqualTo("first");
    assertThat(credentials.isStale()).isTrue();
    assertThat(credentials.warnings())
        .singleElement()
        .asString()
        .contains(
            "for a test: ", "remain in use (valid until ", openssl.file("own.pem") + " is empty.");

    installCertificate("second");
    refreshTwice();
    assertThat(name(credentials.current())).isEqualTo("second");
    assertThat(credentials.warnings()).isEmpty();
  }

  @Test
  void certificateIsNotLoadedUntilItsCaIsTrusted() throws Exception {
    installCertificate("third");
    refreshTwice();
    assertThat(name(credentials.current())).isEqualTo("first");
    assertThat(credentials.warnings().get(0)).contains("not signed by a CA in");

    openssl.run("cat old.pem new.pem > both.pem");
    openssl.replace("ca.pem", "both.pem");
    refreshTwice();
    assertThat(name(credentials.current())).isEqualTo("third");
    assertThat(credentials.current().authorities()).hasSize(2);
  }

  @Test
  void certificateIsNotLoadedUntilItBecomesValid() throws Exception {
    Instant start = now;
    now = start.minus(DAY);
    installCertificate("second");
    refreshTwice();
    assertThat(credentials.warnings().get(0)).contains("is not valid before");

    now = start;
    credentials.refresh();
    assertThat(name(credentials.current())).isEqualTo("second");
  }

  @Test
  void warnsAboutExpiringCertificateWithItsPath() {
    now = now.plus(DAY.multipliedBy(15));
    assertThat(credentials.warnings())
        .as("warnings before the last fifth of the 20-day lifetime")
        .isEmpty();

    now = now.plus(DAY.multipliedBy(2));
    assertThat(credentials.warnings())
        .hasSize(2)
        .first()
        .asString()
        .startsWith("The certificate " + openssl.file("own.pem") + " expires at ");
    assertThat(credentials.warnings()).last().asString().contains("longest-lived CA certificate");
  }

  private void refreshTwice() {
    credentials.refresh();
    credentials.refresh();
  }

  private static void installCertificate(String name) throws Exception {
    openssl.replace("own.pem", name + ".pem");
    openssl.replace("own.key", name + ".key");
  }

  private static String name(Credentials credentials) {
    return CertificateNames.of(credentials.identity().orElseThrow().certificate())
        .iterator()
        .next();
  }
}
