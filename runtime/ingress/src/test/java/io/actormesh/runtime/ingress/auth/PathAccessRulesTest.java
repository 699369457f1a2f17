package io.actormesh.runtime.ingress.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.IngressFixture;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how access rules match requests to the application's Pekko HTTP routes. */
class PathAccessRulesTest {

  @ParameterizedTest
  @CsvSource({
    "/files/secret/*, GET, /files/secret/a, true",
    "/files/secret/*, GET, /files//secret/a, true",
    "/files/secret/*, GET, /files/%73ecret/a, true",
    "/files/secret/*, GET, /files/secret%2Fa, true",
    "/files/secret/*, GET, /files/x%2F..%2Fsecret/a, true",
    "/files/secret/*, GET, /files/secret/a%0Ab, true",
    "/files/secret/*, GET, /files/secrets, false",
    "/files/secret/*, GET, /files//secret/, true",
    "/*/*, GET, /, false",
    "/admin, GET, /admin/, true",
    "/café, GET, /caf%C3%A9, true",
    "GET /export/{id}.csv, GET, /export/7.csv, true",
    "GET /export/{id}.csv, HEAD, /export/7.csv, true",
    "GET /export/{id}.csv, POST, /export/7.csv, false",
    "GET /export/{id}.csv, GET, /export/a/7.csv, false",
    "GET /export/{id}.csv, GET, /export/.csv, false",
    "DELETE *, DELETE, /a, true",
    "*, GET, /a, true",
    "shop/*, GET, /shop/a, false"
  })
  void denyRuleCoversEverySpellingOfAPath(
      String pattern, String method, String path, boolean denied) {
    assertThat(allows(rules("allow", "deny", pattern), method, path)).isEqualTo(!denied);
  }

  @ParameterizedTest
  @CsvSource({"/public/a, true", "/public%2Fa, false", "/admin/x%2F..%2F..%2Fpublic/a, false"})
  void allowRuleCoversOnlyThePathThatRoutesSee(String path, boolean allowed) {
    assertThat(allows(rules("deny", "allow", "/public/*"), "GET", path)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "/users/{id}, /users/7, true",
    "/users/{id}, /users/7%2Fsecrets, false",
    "/users/{id}, /users/7%2fsecrets, false",
    "/users/{id}, /users/7%5Csecrets, false",
    "/users/*, /users/7%2Fsecrets, true",
    "/users/*, /users%2F7, false"
  })
  void allowRuleOfAProxyRouteMustAlsoMatchWithEncodedSeparators(
      String pattern, String path, boolean allowed) {
    RouteAccess access =
        rules("deny", "allow", pattern).ofProxied(HttpRequest.create(path), "billing", "GET");
    assertThat(access.allows(AuthenticatedCaller.ANONYMOUS)).isEqualTo(allowed);
  }

  @Test
  void reportsOnlyPatternsThatCanMatchNoRequest() {
    for (String pattern : List.of("POST /webhooks/*", "/a", "DELETE *", "*")) {
      assertThat(rules("allow", "deny", pattern).findings(List.of(), true)).isEmpty();
    }
    for (String pattern : List.of("post /webhooks/*", "POST webhooks", "shop/*")) {
      assertThat(rules("allow", "deny", pattern).findings(List.of(), true)).hasSize(1);
    }
  }

  private static AccessRules rules(String byDefault, String action, String pattern) {
    return new AccessRules(
        IngressFixture.withConfig(
                "access { default = %s, rules = [{ %s = [anyone], routes = [\"%s\"] }] }"
                    .formatted(byDefault, action, pattern))
            .security());
  }

  private static boolean allows(AccessRules rules, String method, String path) {
    HttpRequest request =
        HttpRequest.create(path).withMethod(HttpMethods.lookup(method).orElseThrow());
    return rules.of(GuardedRequest.of(request)).allows(AuthenticatedCaller.ANONYMOUS);
  }
}
