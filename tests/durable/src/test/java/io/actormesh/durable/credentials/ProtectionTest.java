package io.actormesh.durable.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies an operator's slips to every setting that holds a credential or enables protection. */
@Tag("extended")
class ProtectionTest {

  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String HASH = SECRET + SECRET;
  private static final String EMPTY_HASH =
      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

  /**
   * A section with valid settings, and the keys to break. {@code @} stands for the test's folder.
   */
  private static final String TABLE =
      """
      ingress.auth.jwt | secret = SECRET, issuer = a, audience = [b] | secret issuer audience
      ingress.auth.jwt | secret-file = "@/secret", scheme = Token | secret-file
      ingress.auth.jwt | jwks = "@/jwks", issuer = a, audience = [b] | jwks issuer audience
      ingress.auth.jwt | jwks = "https://a/b", issuer = a, audience = [b], authority-file = "@/ca.pem" | authority-file
      ingress.auth.jwt | secret = SECRET, required-claims.use = a | required-claims.use
      ingress.auth | api-keys.file = "@/keys", required = on | api-keys.file required
      ingress.auth.api-keys.keys.ci | sha256 = "HASH" | sha256
      ingress.auth.api-keys.keys.ci | environment = CI_KEY | environment
      ingress.access | default = deny | default
      ingress.tls | certificate-file = "@/node.pem", key-file = "@/node.key" | certificate-file key-file
      admin | token = SECRET, read = token | token read
      admin | token-file = "@/tokens" | token-file
      admin | certificate-file = "@/node.pem", key-file = "@/node.key", tls = on | certificate-file key-file tls
      cluster.tls | enabled = on, CLIENT | enabled certificate-file key-file authority-file
      consul | token = SECRET | token
      consul | token-file = "@/secret" | token-file
      consul | address = "https://127.0.0.1:1", CLIENT | certificate-file key-file authority-file
      external.billing | scheme = https, CLIENT | scheme certificate-file key-file authority-file
      remote-clusters.west | addresses = ["127.0.0.1:1"], CLIENT | certificate-file key-file authority-file
      """
          .replace(
              "CLIENT",
              "certificate-file = \"@/node.pem\", key-file = \"@/node.key\", authority-file = \"@/ca.pem\"")
          .replace("SECRET", '"' + SECRET + '"')
          .replace("HASH", HASH);

  enum Slip {
    EMPTY,
    BLANK,
    UNSET_VARIABLE,
    COMMENTED,
    MISSPELLED_KEY,
    MISSING_FILE,
    EMPTY_FILE,
    BLANK_FILE,
    COMMENTED_FILE
  }

  @TempDir static Path folder;

  @BeforeAll
  static void createFiles() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "node", "/CN=node", "subjectAltName=IP:127.0.0.1");
    Files.writeString(folder.resolve("secret"), SECRET);
    Files.writeString(folder.resolve("tokens"), "ops write " + SECRET);
    Files.writeString(folder.resolve("keys"), "ci " + HASH);
    Files.writeString(
        folder.resolve("jwks"), new JWKSet(new ECKeyGenerator(Curve.P_256).generate()).toString());
  }

  private static Config settings(String text) {
    return Nodes.settings(text.replace("@", folder.toString()));
  }

  private static void validate(Config settings, Map<String, String> variables) {
    var unused = Nodes.builder(settings, variables).validate();
  }

  private static void validate(Config settings) {
    validate(settings, Map.of("CI_KEY", SECRET));
  }

  static Stream<String> validSections() {
    return TABLE
        .lines()
        .map(row -> row.split(" \\| ", -1))
        .map(row -> row[0] + " { " + row[1] + " }");
  }

  static Stream<Arguments> slips() {
    return TABLE
        .lines()
        .map(row -> row.split(" \\| ", -1))
        .flatMap(
            row ->
                Stream.of(row[2].split(" ", -1))
                    .flatMap(
                        key ->
                            Stream.of(Slip.values())
                                .filter(slip -> applies(slip, key))
                                .map(
                                    slip ->
                                        Arguments.of(
                                            row[0] + "." + key,
                                            slip,
                                            row[0] + " { " + row[1] + " }"))));
  }

  private static boolean applies(Slip slip, String key) {
    // Any text is a valid claim, and a wrong one only rejects more tokens.
    boolean claim = key.matches("issuer|audience|required-claims.*");
    return slip.name().endsWith("FILE")
        ? key.endsWith("file") || key.equals("jwks")
        : !(claim && slip == Slip.COMMENTED)
            && !(key.startsWith("required-claims") && slip == Slip.MISSPELLED_KEY);
  }

  @ParameterizedTest
  @MethodSource("validSections")
  void settingsWithoutASlipAreValid(String section) {
    assertThat(Nodes.builder(settings(section), Map.of("CI_KEY", SECRET)).validate())
        .noneMatch(warning -> warning.problem().contains("empty"));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("slips")
  void slipStopsTheStart(String key, Slip slip, String section) throws IOException {
    Config broken = apply(slip, "actormesh." + key, settings(section));

    assertThatThrownBy(() -> validate(broken))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(slip == Slip.UNSET_VARIABLE ? "NO_SUCH_VARIABLE" : key)
        .hasMessageNotContaining(SECRET);
  }

  private static Config apply(Slip slip, String path, Config valid) throws IOException {
    String value = String.valueOf(valid.getValue(path).unwrapped());
    return switch (slip) {
      case EMPTY -> with(valid, path, "");
      case BLANK -> with(valid, path, " ".repeat(40));
      case UNSET_VARIABLE ->
          ConfigFactory.parseString(path + " = ${NO_SUCH_VARIABLE}").withFallback(valid);
      case COMMENTED -> with(valid, path, "# " + value);
      case MISSPELLED_KEY -> valid.withoutPath(path).withValue(path + "x", valid.getValue(path));
      case MISSING_FILE -> with(valid, path, value + ".missing");
      case EMPTY_FILE -> withFile(valid, path, text -> "");
      case BLANK_FILE -> withFile(valid, path, text -> "\uFEFF \r\n\n");
      case COMMENTED_FILE -> withFile(valid, path, text -> "#" + text);
    };
  }

  private static Config with(Config config, String path, String value) {
    return config.withValue(path, ConfigValueFactory.fromAnyRef(value));
  }

  private static Config withFile(Config valid, String path, UnaryOperator<String> change)
      throws IOException {
    String content = change.apply(Files.readString(Path.of(valid.getString(path))));
    return with(
        valid, path, Files.writeString(Files.createTempFile(folder, "", ""), content).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ingress.auth.jwt { issuer = a, secret = ${?NO_SUCH_VARIABLE} } | jwt.issuer
          ingress.auth.jwt.secret = "${A_SECRET_WITH_A_VERY_LONG_VARIABLE_NAME}" | unexpanded variable
          ingress.auth.jwt { secret-file = "@/secret", audience = [] } | jwt.audience
          ingress.auth.jwt { secret-file = "@/secret", required-claims.use = [] } | required-claims
          ingress.auth.api-keys.header = X-Key | api-keys.header
          ingress.access.rules = [{ deny = [], routes = ["*"] }] | denies nothing
          ingress.tls { certificate-file = "", key-file = "" } | tls.key-file
          admin.token = "$(ADMIN_TOKEN_OF_THE_POD)" | unexpanded variable
          admin.read = token | admin.read
          cluster.tls.identities = [{ certificate = a }] | tls.identities
          consul.authority-file = "@/ca.pem" | in cleartext
          external.billing.authority-file = "@/ca.pem" | in cleartext
          state.password-file = "/dev/null" | password-file
          state.url = "jdbc:postgresql://db/shop?sslMode=verify-full" | Did you mean sslmode?
          state.url = "jdbc:postgresql://db/shop?sslmode=" | sslmode
          state.url = "jdbc:postgresql://db/shop?ssl=yes" | ssl
          state.url = "jdbc:postgresql://db/shop?channel_binding=require" | Did you mean channelBinding?
          state.url = "jdbc:postgresql://db/shop?sslmode=require&sslrootcert=@/ca.pem" | does not verify
          state.url = "postgres://db/shop?sslmode=verify-full&sslrootcert=@/secret" | no certificate
          state.url = "postgres://db/shop?sslmode=verify-full&sslrootcert=" | sslrootcert
          state.url = "jdbc:mariadb://db/shop?ssl_mode=verify-full" | Did you mean sslMode?
          state.url = "jdbc:mariadb://db/shop?sslMode=verify-ful" | sslMode
          state.url = "jdbc:mariadb://db/shop?serverSslCert=@/ca.pem" | does not verify
          """)
  void partlyConfiguredProtectionStopsTheStart(String text, String expected) {
    assertThatThrownBy(() -> validate(settings(text)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "  ", "''", "# Set this in production"})
  void variableWithoutAValueStopsTheStart(String value) {
    assertThatThrownBy(() -> validate(settings(""), Map.of("MESH_ADMIN_TOKEN", value)))
        .hasMessageContaining("MESH_ADMIN_TOKEN");
    assertThatThrownBy(() -> validate(settings(""), Map.of("MESH_PROFILE", value)))
        .hasMessageContaining("MESH_PROFILE");
  }

  @Test
  void hashOfAnEmptyKeyIsRefused() throws IOException {
    Files.writeString(folder.resolve("empty-key"), "# Keys\nci " + EMPTY_HASH);

    assertThatThrownBy(() -> validate(settings("ingress.auth.api-keys.file = \"@/empty-key\"")))
        .hasMessageContaining("empty-key:2");
    assertThatThrownBy(
            () -> validate(settings("ingress.auth.api-keys.keys.ci.sha256 = " + EMPTY_HASH)))
        .hasMessageContaining("empty key");
  }

  @Test
  void protectionOutsideOfTheRootSectionStopsTheStart() {
    assertThatThrownBy(() -> validate(ConfigFactory.parseString("ingress.auth.required = on")))
        .hasMessageContaining("Did you mean actormesh.ingress?");
  }

  @Test
  void sectionOfTheApplicationWithTheSameNameIsAccepted() {
    Config own = ConfigFactory.parseString("cluster.tls { enabled = on, trust-store = redis.p12 }");

    assertThatCode(() -> validate(own)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ingress.auth.jwt { jwks = none, issuer = a }",
        "ingress.auth.jwt { secret-file = \"@/secret\", jwks = \"\" }",
        "ingress.tls { certificate-file = none, key-file = null }",
        "admin { token = \"\", token-file = \"@/tokens\" }",
        "state.url = \"jdbc:mariadb://db/shop?sslMode=verify-full&serverSslCert=@/ca.pem&useSSL=true\"",
        "state.url = \"jdbc:postgresql://db/shop?currentSchema=shop&ssl&sslrootcert=@/ca.pem\""
      })
  void deliberateChoiceIsValid(String text) {
    assertThat(Nodes.builder(settings(text), Map.of()).validate()).isEmpty();
  }

  @Test
  void unknownUrlParameterIsNamedInAWarning() {
    for (String scheme : List.of("postgres", "jdbc:postgresql", "jdbc:mariadb")) {
      Config url = settings("state.url = \"" + scheme + "://db/shop?pool_timeout=5\"");

      assertThat(Nodes.builder(url, Map.of()).validate())
          .singleElement()
          .asString()
          .contains("pool_timeout", "no effect");
    }
  }
}
