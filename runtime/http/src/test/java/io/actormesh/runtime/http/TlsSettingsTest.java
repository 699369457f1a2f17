package io.actormesh.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsSettingsTest {

  @TempDir private static Path folder;

  @Test
  void howToCommandsCreateValidIngressCredentials() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    Path page = Path.of("docs", "how-to", "expose-a-service.md");
    String text = Files.readString(Files.exists(page) ? page : Path.of("../..").resolve(page));
    Matcher commands = Pattern.compile("```bash\n(openssl .*?)```", Pattern.DOTALL).matcher(text);
    while (commands.find()) {
      openssl.run(commands.group(1));
    }
    assertThat(openssl.file("request.csr")).isNotEmptyFile();
    assertThat(IngressTls.check(settings("ingress.pem", "ingress.key"), InstantSource.system()))
        .isEmpty();
  }

  @Test
  void invalidFileIsReportedWithItsSetting() throws Exception {
    Files.writeString(folder.resolve("nothing"), "nothing");
    assertThat(IngressTls.check(settings("nothing", "nothing"), InstantSource.system()))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.path()).isEqualTo("actormesh.ingress.tls.certificate-file");
              assertThat(finding.problem()).contains("contains no certificate");
            });
  }

  private static TlsSettings settings(String certificate, String key) {
    return new TlsSettings(
        folder.resolve(certificate),
        folder.resolve(key),
        Duration.ofSeconds(10),
        Duration.ofDays(14));
  }
}
