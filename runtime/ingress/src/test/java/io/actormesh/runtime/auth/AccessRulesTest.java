package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.runtime.ingress.request.GuardedRoutes;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which callers the rules admit. A rule is written as {@code allow role:admin users/refund},
 * and semicolons separate rules.
 */
class AccessRulesTest {

  public sealed interface Users {}

  public record Refund() implements Users {}

  public record Touch(long id) implements Users {}

  public record Remove(long id) implements Users {}

  public record ByUuid(UUID value) implements Users {}

  public record ByAmount(BigDecimal value) implements Users {}

  public record ByTime(OffsetDateTime value) implements Users {}

  public record ByFlag(boolean value) implements Users {}

  public enum Level {
    OPEN,
    SECRET
  }

  public record ByLevel(Level value) implements Users {}

  private static final ExposedService<Users> USERS =
      ExposedService.of(
          ServiceContract.of("users", Users.class),
          http ->
              http.withDefaultRoutes(Touch.class, Remove.class)
                  .post("/refunds", Refund.class)
                  .put("/admin/users/{id}", Touch.class)
                  .put("/public/users/{id}", Touch.class)
                  .delete("/people/{id}", Remove.class)
                  .put("/uuid/{value}", ByUuid.class)
                  .put("/amount/{value}.json", ByAmount.class)
                  .put("/time/{value}", ByTime.class)
                  .put("/level/{value}", ByLevel.class)
                  .put("/flag/{value}", ByFlag.class));

  private static final Map<GuardedRoute, List<PathParameter>> ROUTES =
      GuardedRoutes.of(
          List.of(USERS),
          List.of(
              new GuardedRoute("GET", "/pages/{id}", "", ""),
              new GuardedRoute("GET", "/pages/home", "", "")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allow role:admin users/refund                                    | /refunds | admin
          allow role:admin users/refund                                    | /people/{id} | admin support ann
          allow role:admin users/refund; allow anyone *                    | /refunds | admin
          allow anyone *; allow role:admin users/refund                    | /refunds | admin
          allow authenticated users/*; allow role:admin POST /refunds      | /refunds | admin
          allow anyone /ref*; allow role:admin users/refund                | /refunds | admin
          allow anyone POST *; allow role:admin users/*                    | /refunds | admin
          allow anyone *; allow authenticated users/refund                 | /refunds | admin support ann
          allow role:admin *; allow anyone POST /refunds                   | /refunds | admin support ann anonymous
          allow role:admin users/*; allow anyone POST /refunds             | /refunds | admin support ann anonymous
          allow role:admin POST *; allow authenticated users/refund        | /refunds | admin support ann
          allow role:admin users/*; allow role:support users/refund        | /refunds | admin support
          allow role:admin users/refund; allow role:support *              | /refunds | admin
          allow role:admin DELETE *; allow role:support users/*            | /people/{id} | admin
          allow role:admin users/refund; allow role:support POST /refunds  | /refunds | admin support
          allow role:admin /people/7; allow role:support users/remove      | /people/{id} | admin
          deny identity:admin *; allow role:admin users/refund             | /refunds | ''
          allow role:admin DELETE *; deny anyone DELETE *                  | /users/remove | admin
          allow role:admin DELETE /people/{id}; allow anyone POST /users/* | /users/remove | admin
          allow anyone DELETE /people/{id}                                 | /users/remove | admin support ann
          allow role:admin POST *                                          | /people/{id} | admin support ann
          allow role:admin POST /users/remove                              | /people/{id} | admin
          allow role:admin /admin/*                                        | /public/users/{id} | admin
          allow role:admin /admin/*; allow anyone PUT *                    | /public/users/{id} | admin
          allow role:admin /admin/*; allow anyone /public/*                | /public/users/{id} | admin support ann anonymous
          allow role:admin /admin/*; allow anyone /public/*                | /users/touch | admin
          allow role:admin /people/{name}                                  | /people/{id} | admin
          allow identity:ann /people/7; deny anyone /people/*              | /people/{id} | ann
          """)
  void routeAdmits(String rules, String template, String expected) {
    GuardedRoute route = route(template);
    assertThat(admitted(rules(rules).of(route, route.method(), values(route, "7"))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "/people/1, /people/{id}, 01, 2",
    "/people/1, /people/{id}, +1, 10",
    "/people/001, /people/{id}, 1, 100",
    "DELETE */01, /people/{id}, +1, 11",
    "/uuid/0000000A-0000-0000-0000-00000000000b, /uuid/{value}, 0000000a-0000-0000-0000-00000000000B, 0000000a-0000-0000-0000-00000000000c",
    "/amount/1.50.json, /amount/{value}.json, 15e-1, 15",
    "/time/2030-01-01T12:00:00Z, /time/{value}, 2030-01-01T13:00+01:00, 2030-01-01T13:00Z",
    "/level/SECRET, /level/{value}, SECRET, OPEN",
    "/flag/true, /flag/{value}, TRUE, false"
  })
  void ruleForAValueCoversEverySpelling(
      String pattern, String template, String denied, String allowed) {
    AccessRules rules = rules("deny anyone " + pattern);
    GuardedRoute route = route(template);
    assertThat(admitted(rules.of(route, route.method(), List.of(denied)))).isEmpty();
    assertThat(admitted(rules.of(route, route.method(), List.of(allowed)))).contains("ann");
  }

  @Test
  void ruleForAValueCoversTheOtherEntrances() {
    AccessRules rules = rules("deny anyone /admin/users/01; allow anyone /public/*");
    for (GuardedRoute route :
        new GuardedRoute[] {route("/users/touch"), route("/public/users/{id}"), null}) {
      assertThat(admitted(rules.of(touch(route, 1)))).isEmpty();
      assertThat(admitted(rules.of(touch(route, 2)))).contains("ann");
    }
    assertThat(admitted(caller -> !rules.restrictsHandler(touch(null, 1), false, caller)))
        .isEmpty();
  }

  @Test
  void grantForAValueAdmitsOnlyThatValueOnTheOtherEntrances() {
    AccessRules rules = rules("allow identity:ann /admin/users/1; deny anyone /admin/*");
    assertThat(admitted(rules.of(route("/users/touch"), "POST", List.of()))).contains("ann");
    assertThat(admitted(rules.of(touch(route("/users/touch"), 1)))).isEqualTo("ann");
    assertThat(admitted(rules.of(touch(null, 2)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allow role:admin users/export              | users   | export | admin
          deny anonymous billing/get                 | billing | HEAD   | admin support ann
          allow role:admin billing/add-item          | billing | AddItem | admin
          allow role:admin /refunds                  | users   | refund | admin
          allow anyone /pages/*; deny anyone *       | users   | refund | admin support ann anonymous
          allow anyone /pages/*; allow role:admin *  | users   | export | admin support ann anonymous
          """)
  void handlerMayCall(String rules, String service, String operation, String expected) {
    var call = new GuardedCall(service, operation, null, false, new Refund(), null);
    AccessRules access = rules(rules);
    assertThat(
            admitted(caller -> !access.restrictsHandler(call, service.equals("billing"), caller)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allow role:admin /billing/admin/*; allow anyone /billing/*  | /billing//Admin;a/b | admin
          allow role:admin /billing/admin/*; allow anyone billing/GET | /billing/admin/a | admin
          allow role:admin billing/*; allow anyone /billing/*         | /billing/a | admin
          allow role:admin billing/*; allow anyone /billing/public/*  | /billing/public/a | admin support ann anonymous
          allow role:admin /billing/*; allow anyone billing/GET       | /billing/a | admin support ann anonymous
          """)
  void proxyRouteAdmits(String rules, String target, String expected) {
    var request =
        GuardedRequest.proxied(HttpRequest.create(target), target, "/billing", "billing", "GET");
    // An allow rule excludes other callers from every spelling. Its own get the default there.
    assertThat(admitted(rules(rules).of(request))).isEqualTo(expected);
  }

  @Test
  void healthChecksIgnoreRulesForAllRoutes() {
    var check = GuardedRequest.of(new GuardedRoute("POST", "/grpc.health.v1.Health/Check", "", ""));
    assertThat(rules("allow role:admin *").ofInfrastructure(check)).isNull();
    assertThat(rules("allow role:admin /grpc.health.*").ofInfrastructure(check))
        .extracting(AccessRulesTest::admitted)
        .isEqualTo("admin");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allow anyone *; deny identity:bob users/refund                          | Move the deny rule before
          allow authenticated users/*; deny role:guest POST /refunds              | Move the deny rule before
          allow role:admin /admin/*; deny role:admin PUT /admin/users/1           | Move the deny rule before
          allow anyone /ref*; deny anyone users/refund                            | Move the deny rule before
          allow role:user *; deny identity:bob users/refund                       | Move the deny rule before
          allow authenticated PUT *; deny role:guest users/*                      | Move the deny rule before
          allow authenticated POST /refunds; deny role:guest *                    | ''
          allow authenticated users/*; deny identity:bob *                        | Move the deny rule before
          allow anyone POST /refunds; deny identity:bob *                         | ''
          allow identity:ann *; deny role:guest *                                 | ''
          deny anyone /people/seven                                               | valid values
          deny anyone /level/SECRTE                                               | valid values
          deny anyone /pages/{id}                                                 | Add 'GET /pages/home' to this rule
          deny anyone users/exprot                                                | service/operation
          deny anyone /pages/{id}; allow anyone /pages/home                       | ''
          allow role:admin users/export; deny anyone billing/post                 | ''
          allow authenticated *; deny anyone *                                    | ''
          allow anyone *; allow role:admin users/refund; deny anyone users/refund | ''
          allow anyone POST /refunds; deny anyone users/*                         | ''
          """)
  void startupRejectsARuleThatCannotDoWhatItSays(String rules, String fix) {
    var others =
        new RuleFindings.Destinations(
            false, List.of(), List.of("users/export", "billing/*"), false);
    List<Finding> findings = RuleFindings.check(security(rules), ROUTES, others);
    assertThat(findings).hasSize(fix.isEmpty() ? 0 : 1).allMatch(each -> each.fix().contains(fix));
  }

  @Test
  void misspelledRouteIsReportedBesidePekkoRoutes() {
    var others = new RuleFindings.Destinations(true, List.of(), List.of(), false);

    assertThat(
            RuleFindings.check(
                security("allow role:admin POST /refnuds; allow anyone /legacy"), ROUTES, others))
        .extracting(Finding::fix)
        .containsExactly("Did you mean 'POST /refunds'?");
  }

  @Test
  void wildcardInACallerIsRejected() {
    assertThatThrownBy(() -> security("deny identity:b* *"))
        .hasMessageContaining("'identity:b*' has a wildcard");
    assertThat(security("deny scope:orders:* *").access().rules()).hasSize(1);
  }

  private static GuardedCall touch(@Nullable GuardedRoute route, long id) {
    return new GuardedCall("users", "touch", route, false, new Touch(id), null);
  }

  private static GuardedRoute route(String template) {
    return ROUTES.keySet().stream()
        .filter(route -> route.template().equals(template))
        .findAny()
        .orElseThrow();
  }

  private static List<String> values(GuardedRoute route, String value) {
    return route.template().contains("{") ? List.of(value) : List.of();
  }

  /** Returns the names of the admitted callers. Each has the role of its name, except anonymous. */
  private static String admitted(RouteAccess access) {
    return Stream.of("admin", "support", "ann", "anonymous")
        .filter(
            name ->
                access.allows(
                    name.equals("anonymous")
                        ? AuthenticatedCaller.ANONYMOUS
                        : new AuthenticatedCaller(name, Set.of(name), Set.of())))
        .collect(Collectors.joining(" "));
  }

  private static AccessRules rules(String text) {
    return new AccessRules(security(text), ROUTES);
  }

  private static IngressSecurity security(String text) {
    return IngressFixture.withConfig(
            Stream.of(text.split("; "))
                .map(
                    rule ->
                        "{ %s = [\"%s\"], routes = [\"%s\"] }"
                            .formatted((Object[]) rule.split(" ", 3)))
                .collect(Collectors.joining(", ", "access.rules = [", "]")))
        .security();
  }
}
