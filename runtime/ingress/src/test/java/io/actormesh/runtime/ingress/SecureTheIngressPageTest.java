package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Needs;
import io.actormesh.test.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands in {@code docs/how-to/secure-the-ingress.md} against an ingress that uses the
 * settings shown on that page.
 */
@Tag("extended")
@Needs("openssl")
class SecureTheIngressPageTest {

  private static final Path PAGE = Path.of("../../docs/how-to/secure-the-ingress.md");

  @TempDir private Path folder;

  @Test
  void apiKeyExampleAuthenticates() throws Exception {
    String section = section("API keys");
    List<String> generated =
        shell(command(section, "openssl rand") + "; echo $key").lines().toList();
    String key = generated.get(1);
    Path file = Files.writeString(folder.resolve("api-keys"), "");
    String settings =
        settings(section)
            .replace("<the 64 digits>", generated.get(0).substring(0, 64))
            .replace("/etc/mesh/api-keys", file.toString());
    Map<String, String> environment = Map.of("CI_API_KEY", "f".repeat(64));
    try (IngressFixture ingress =
        new IngressFixture(IngressFixture.withConfig(settings, environment))) {
      ingress.gateway.replyWith(new Shop.Order(7, List.of()));
      String curl = command(section, "curl");

      assertThat(status(ingress, "key=" + key, curl)).isEqualTo("200");
      assertThat(status(ingress, "key=" + "f".repeat(64), curl)).isEqualTo("200");
      assertThat(status(ingress, "key=" + "0".repeat(64), curl)).isEqualTo("401");
      assertThat(status(ingress, "", curl.replaceAll("-H \"[^\"]*\"", ""))).isEqualTo("401");
    }
  }

  @Test
  void tokenExampleAuthenticates() throws Exception {
    String section = section("JSON Web Tokens");
    try (TokenIssuer issuer = new TokenIssuer()) {
      String name = issuer.serveDiscovery("/shop");
      String settings =
          settings(section).replace("https://login.example.org", name)
              + "\nauth.jwt.timeout = 30 s";
      try (IngressFixture ingress = new IngressFixture(IngressFixture.withConfig(settings))) {
        ingress.gateway.replyWith(new Shop.Order(7, List.of()));
        String curl = command(section, "curl");

        String token = issuer.token(TokenIssuer.claims().issuer(name));
        assertThat(status(ingress, "token=" + token, curl)).isEqualTo("200");
        String other = issuer.token(TokenIssuer.claims().issuer(name).audience("somebody-else"));
        assertThat(status(ingress, "token=" + other, curl)).isEqualTo("401");
      }
    }
  }

  private static String section(String title) throws IOException {
    String page = Files.readString(PAGE);
    int from = page.indexOf("## " + title + "\n");
    assertThat(from).as(title).isNotNegative();
    int to = page.indexOf("\n## ", from + 1);
    return page.substring(from, to < 0 ? page.length() : to);
  }

  /** Returns the HOCON block of a section, relative to {@code actormesh.ingress}. */
  private static String settings(String section) {
    String block = singleMatch(section, "```hocon\n(.*?)```");
    assertThat(block).startsWith("actormesh.ingress.");
    return block.substring("actormesh.ingress.".length());
  }

  private static String command(String section, String containing) {
    return singleMatch(section, "\\$ ([^\n]*" + containing + "[^\n]*)");
  }

  private static String singleMatch(String text, String pattern) {
    List<String> found =
        Pattern.compile(pattern, Pattern.DOTALL)
            .matcher(text)
            .results()
            .map(match -> match.group(1))
            .toList();
    assertThat(found).as(pattern).hasSize(1);
    return found.get(0);
  }

  private static String status(IngressFixture ingress, String setupScript, String curl)
      throws Exception {
    String localCommand = curl.replace("localhost:8080", "127.0.0.1:" + ingress.ingress.port());
    assertThat(localCommand).isNotEqualTo(curl);
    return shell(
        setupScript
            + "\n"
            + localCommand.replace("curl ", "curl -s -o /dev/null -w '%{http_code}' "));
  }

  private static String shell(String script) {
    Program.Result bash = Program.of("bash", "-c", script).separateErrors().run();
    System.err.print(bash.errors());
    return bash.output().strip();
  }
}
