package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.auth.RuleFindings;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.ingress.server.Ingress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressSecurityFindingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "auth.required = on | auth.required",
        "auth.api-keys.keys.a.sha256 = abc | sha256",
        "auth.api-keys.keys.a.roles = [x] | exactly one",
        "auth.api-keys.keys.a.environment = NO_SUCH_VARIABLE | NO_SUCH_VARIABLE",
        "auth.jwt.jwks = \"http://example.org/keys\" | https",
        "auth.jwt.jwks = \"/tmp/keys.json\" | audience",
        "auth.jwt.issuer = \"https://login.test\" | an audience is required",
        "auth.jwt { issuer = \"http://login.test\", audience = [a] } | https URL",
        "auth.jwt { issuer = \"https://login.test?a=b\", audience = [a] } | OpenID discovery",
        "auth.jwt { issuer = \"https://a:b@login.test\", audience = [a] } | OpenID discovery",
        "auth.jwt { issuer = \"https://login.test/.well-known/openid-configuration\", audience = [a] } | iss claim",
        "auth.jwt { issuer = \"https://login.test\", audience = [a], jwks = \"\" } | the value is empty",
        "auth.jwt { issuer = a, audience = [a], jwks = k, login-client-id = docs } | remove login-client-id",
        "auth.jwt.login-client-id = docs | are all missing",
        "auth.jwt.algorithms = [HS256] | such as RS256",
        "access.rules = [ { routes = [\"*\"] } ] | exactly one of allow and deny",
        "access.rules = [ { allow = [bob], routes = [\"*\"] } ] | bob",
        "access.rules = [ { allow = [anyone], routes = [\"*\"], rout = 1 } ] | rout",
        "cors.origins = [\"shop.example.org\"] | origin",
        "cors { origins = [\"*\"], credentials = on } | credentials",
        "trusted-proxies = [\"10.0.0.0/99\"] | 10.0.0.0/99"
      })
  void rejectsInvalidSettingAtStartup(String setting, String expectedMessage) {
    assertThatThrownBy(() -> IngressFixture.withConfig(setting))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(expectedMessage);
  }

  @Test
  void reportsUnmatchedRoutePatternsAndMissingKeyFile() {
    String routes = "[\"GET /orders/{id}\", \"shop/*\", \"GET /order/*\", \"shops/*\"]";
    List<Finding> findings =
        Ingress.check(
            IngressFixture.withConfig(
                    "access.rules = [ { allow = [anyone], routes = "
                        + routes
                        + " } ], auth.api-keys.file = \"/no/such/file\"")
                .security(),
            List.of(Shop.EXPOSED),
            List.of(),
            new RuleFindings.Destinations(false, List.of(), List.of(), false));
    assertThat(findings)
        .extracting(Finding::problem)
        .anyMatch(problem -> problem.contains("/no/such/file"))
        .anyMatch(problem -> problem.contains("'GET /order/*' matches no route"))
        .anyMatch(problem -> problem.contains("'shops/*' matches no route"))
        .hasSize(3);
  }
}
