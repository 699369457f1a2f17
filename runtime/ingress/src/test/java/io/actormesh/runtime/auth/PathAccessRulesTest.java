package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.IngressFixture;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how access rules match the paths of requests. */
class PathAccessRulesTest {

  private static final Map<GuardedRoute, List<PathParameter>> USERS =
      Map.of(
          new GuardedRoute("GET", "/users/{id}", "users", "get"), List.of(),
          new GuardedRoute("GET", "/users/me", "users", "me"), List.of());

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
    "/users/*, /users%2F7, false",
    "/users/{id}, /users/7;v=1, true",
    "/users/{id}, /users/;v=1, false",
    "/users/{id}/photo, /users/a%23b/photo, true",
    "/*.png, /admin/users;.png, false",
    "/*.png, /admin/users%3B.png, false",
    "/{tenant}/public/*, /;a/public/b, false"
  })
  void allowRuleOfAProxyRouteMustMatchEveryInterpretation(
      String pattern, String path, boolean allowed) {
    assertThat(allowsProxied(rules("deny", "allow", pattern), path)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "/admin/*, /admin%3Ba/b, true",
    "/admin/*, /admin%3B%2Fb, true",
    "/{id}/secret, /%3B7/secret;a, true",
    "/a/{id}/secret, /a/7%2F8/secret;a, true",
    "/a/{id}/secret, /a%2F7%5C8/secret, true",
    "/admin/*, /%2561dmin/a, true",
    "/admin/*, /admin%253Ba/b, true",
    "/admin/*, /admin%20/a, true",
    "/admin/*, /admin./a, true",
    "/admin, /admin%3Fa, true",
    "/admin, /admin%23a, true",
    "/Admin/*, /aDMIN/a, true",
    "/admin/*, /adm%C4%B1n/a, true",
    "/admin/*, /admins;a/b.c%20d%25, false",
    "/admin/*, /a?b=/admin/;c, false"
  })
  void denyRuleOfAProxyRouteMatchesAnyInterpretation(String pattern, String path, boolean denied) {
    assertThat(allowsProxied(rules("allow", "deny", pattern), path)).isEqualTo(!denied);
  }

  @Test
  void pathWithTooManyInterpretationsMatchesOnlyDenyRules() {
    String path = "/a;b%2Fc/d%3Be%5Cf/g%2Fh%5Ci/%2541%253Bj/k./l%3Fm";

    assertThat(allowsProxied(rules("allow", "deny", "/admin/*"), path)).isFalse();
    assertThat(allowsProxied(rules("allow", "deny", "POST /admin/*"), path)).isTrue();
    assertThat(allowsProxied(rules("deny", "allow", "/*"), path)).isFalse();
  }

  @Test
  void reportsOnlyPatternsThatCanMatchNoRequest() {
    for (String pattern : List.of("POST /webhooks/*", "/a", "DELETE *", "*")) {
      assertThat(errors(pattern, true)).isEmpty();
    }
    for (String pattern : List.of("post /webhooks/*", "POST webhooks", "shop/*")) {
      assertThat(errors(pattern, true)).hasSize(1);
    }
  }

  private static List<Finding> errors(String pattern, boolean applicationRoutes) {
    return RuleFindings.check(
        security("allow", "deny", pattern),
        USERS,
        new RuleFindings.Destinations(applicationRoutes, List.of(), List.of(), false));
  }

  @ParameterizedTest
  @CsvSource({
    "/users/root, true",
    "GET /users/{name}, true",
    "/u*/r*t, true",
    "/openapi.json, true",
    "/grpc.reflection.*, true",
    "POST /users/root, false",
    "/users/root/a, false",
    "/user/*, false",
    "/users, false"
  })
  void acceptsAPatternIfARouteCanHaveThePath(String pattern, boolean accepted) {
    assertThat(errors(pattern, false).isEmpty()).isEqualTo(accepted);
  }

  private static AccessRules rules(String byDefault, String action, String pattern) {
    return new AccessRules(security(byDefault, action, pattern), Map.of());
  }

  private static IngressSecurity security(String byDefault, String action, String pattern) {
    return IngressFixture.withConfig(
            "access { default = %s, rules = [{ %s = [anyone], routes = [\"%s\"] }] }"
                .formatted(byDefault, action, pattern))
        .security();
  }

  private static boolean allowsProxied(AccessRules rules, String target) {
    return rules
        .of(GuardedRequest.proxied(HttpRequest.create(target), target, "", "billing", "GET"))
        .allows(AuthenticatedCaller.ADMITTED_ANONYMOUS);
  }

  private static boolean allows(AccessRules rules, String method, String path) {
    HttpRequest request =
        HttpRequest.create(path).withMethod(HttpMethods.lookup(method).orElseThrow());
    return rules.of(GuardedRequest.of(request)).allows(AuthenticatedCaller.ADMITTED_ANONYMOUS);
  }
}
