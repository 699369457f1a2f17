package io.actormesh.runtime.node.feature;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.IngressSecurity.Anonymous;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.plan.ApplicationConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenIngressFindingsTest {

  private static final String ROUTE =
      """
      external.site.endpoints = [{ address = "127.0.0.1:1" }]
      ingress.proxy = [{ prefix = "/", service = site }]
      """;
  private static final String REACHABLE = "ingress.bind-host = \"0.0.0.0\"\n";
  private static final String CONTAINER = "cluster.bind-host = \"0.0.0.0\"\n";

  private static String errors(String hocon) {
    try {
      var unused =
          MeshNode.builder()
              .config(ConfigFactory.parseString("actormesh {" + hocon + "\n}"))
              .validate();
      return "";
    } catch (ConfigurationException rejected) {
      return String.valueOf(rejected.getMessage());
    }
  }

  @Test
  void reachableRoutesNeedAuthenticationOrAPublicRule() {
    assertThat(errors(ROUTE + REACHABLE))
        .contains("actormesh.ingress.auth.jwt", "{ allow = [anyone], routes = [\"*\"] }");
    assertThat(
            errors(
                ROUTE
                    + REACHABLE
                    + "ingress.access.rules = [{ deny = [anyone], routes = [\"/a\"] }]"))
        .contains("allows anyone");

    assertThat(
            errors(
                ROUTE
                    + REACHABLE
                    + "ingress.access.rules = [{ allow = [anyone], routes = [\"*\"] }]"))
        .isEmpty();
    assertThat(
            errors(
                ROUTE
                    + REACHABLE
                    + "ingress.auth.jwt { issuer = \"https://login.example.org\", audience = [my-api] }"))
        .isEmpty();
  }

  @Test
  void quickStartLoneContainerAndIngressWithoutRoutesNeedNoSetting() {
    assertThat(errors(ROUTE)).isEmpty();
    assertThat(errors(ROUTE + CONTAINER)).isEmpty();
    assertThat(errors(REACHABLE)).isEmpty();
  }

  @Test
  void authenticationCannotBeOptionalOnAReachableIngress() {
    assertThat(errors(REACHABLE + "ingress.auth.required = off"))
        .contains("ingress.auth.required", "allow = [anyone]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"jwt.secret", "jwt.secret-file", "jwt.jwks", "jwt.issuer", "api-keys.file"})
  void containerDoesNotStartWithoutTheVariableOfItsCredential(String key) {
    String setting = "ingress.auth." + key + " = ${?ACTORMESH_NEVER_SET}";
    assertThat(errors(ROUTE + CONTAINER + setting)).contains(setting);
    assertThat(errors(ROUTE + setting)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ingress.port = 0 | EVERYBODY
          cluster.bind-host = "0.0.0.0" | EVERYBODY
          ingress.auth.jwt { jwks = none, jwks = ${?ACTORMESH_NEVER_SET} } | EVERYBODY
          ingress.auth.jwt.secret = ${?ACTORMESH_NEVER_SET} | LOCAL_CLIENTS
          ingress.auth.jwt.secret = "0123456789abcdef0123456789abcdef" | LOCAL_CLIENTS
          ingress.trusted-proxies = ["10.0.0.1"] | LOCAL_CLIENTS
          ingress.bind-host = "0.0.0.0" | LOCAL_CLIENTS
          cluster.host = "192.0.2.1" | NOBODY
          profile = prod | NOBODY
          """)
  void anonymousAccessFollowsFromReachabilityAndAuthentication(String hocon, Anonymous expected) {
    ApplicationConfig config = new ApplicationConfig();
    config.add(ConfigFactory.parseString("actormesh { " + hocon + " }"));
    // The findings are ignored, because a secured node needs further settings.
    NodeSettings settings = NodeSettings.load(config.load(), Map.of(), new Findings());
    assertThat(settings.ingress().security().auth().anonymous()).isEqualTo(expected);
  }
}
