package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.Logins.Denied;
import io.actormesh.runtime.ingress.Logins.Export;
import io.actormesh.runtime.ingress.Logins.Granted;
import io.actormesh.runtime.ingress.Logins.Login;
import io.actormesh.runtime.ingress.Logins.Lookup;
import io.actormesh.runtime.ingress.Logins.Purge;
import io.actormesh.runtime.ingress.Logins.Reset;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.junit.jupiter.api.Test;

/** Tests which default routes and gRPC methods a service has. */
class ImplicitEntrancesTest {

  private static ExposedService<Logins> expose(IngressRoutes<Logins> routes) {
    return ExposedService.of(Logins.CONTRACT, routes);
  }

  private static List<String> grpcMethods(ExposedService<Logins> service) {
    return Logins.CONTRACT.operations().stream()
        .filter(service::hasGrpcMethod)
        .map(Operation::name)
        .toList();
  }

  private static void assertRejected(IngressRoutes<Logins> routes, String... texts) {
    assertThatThrownBy(() -> expose(routes))
        .isInstanceOf(RouteException.class)
        .hasMessageContainingAll(texts);
  }

  @Test
  void serviceWithoutDeclaredRoutesHasTheDefaultRoutes() {
    ExposedService<Logins> service =
        expose(http -> http.sse(Export.class, event -> event.id("token")));

    assertThat(service.describe()).contains("POST /logins/purge");
    assertThat(grpcMethods(service)).hasSameSizeAs(Logins.CONTRACT.operations());
    assertThat(expose(RouteBuilder::withoutDefaultRoutes).describe()).isEmpty();
  }

  @Test
  void declaredRouteIsTheOnlyEntrance() {
    ExposedService<Logins> service = expose(http -> http.post("/reset", Reset.class));

    assertThat(service.describe()).containsExactly("POST /reset");
    assertThat(grpcMethods(service)).isEmpty();
  }

  @Test
  void entrancesCanBeAddedForSomeOperations() {
    ExposedService<Logins> service =
        expose(
            http ->
                http.post("/reset", Reset.class, route -> route.responseBody("name"))
                    .post("/login", Login.class)
                    .withDefaultRoutes(Lookup.class)
                    .withGrpcMethods(Login.class));

    assertThat(service.describe())
        .containsExactly("POST /logins/lookup", "POST /reset", "POST /login");
    assertThat(grpcMethods(service)).containsExactlyInAnyOrder("lookup", "login");
  }

  @Test
  void grpcMethodsNeedADeclaredRoute() {
    assertThat(grpcMethods(expose(http -> http.post("/login", Login.class).withGrpcMethods())))
        .containsExactly("login");
    assertRejected(
        http -> http.post("/login", Login.class).withGrpcMethods(Purge.class),
        "Purge has no route");
  }

  @Test
  void unexposedOperationLooksLikeAnUnknownOne() {
    for (IngressRoutes<Logins> routes :
        List.<IngressRoutes<Logins>>of(
            http -> http.post("/login", Login.class),
            http -> http.post("/login", Login.class).withDefaultRoutes(Login.class))) {
      ExposedRoutes table = new ExposedRoutes(List.of(expose(routes)));

      assertThat(table.notFound(HttpMethods.POST, "/logins/purge").detail())
          .contains("withDefaultRoutes()")
          .isEqualTo(
              table.notFound(HttpMethods.POST, "/logins/nope").detail().replace("nope", "purge"));
    }
  }

  @Test
  void rejectsContradictoryDeclarations() {
    assertRejected(http -> http.withDefaultRoutes().withoutDefaultRoutes(), "is also called");
    assertRejected(
        http -> http.withDefaultRoutes().post("/{id}", Login.class, route -> route.entityKey("id")),
        "entity key",
        "withGrpcMethods()");
  }

  @Test
  void serviceCannotBeExposedTwice() {
    List<ExposedService<Logins>> both =
        List.of(
            ExposedService.of(Logins.CONTRACT), expose(http -> http.post("/login", Login.class)));

    assertThatThrownBy(() -> new ExposedRoutes(both)).hasMessageContaining("more than once");
  }

  @Test
  void omittedReplyDataPreventsBothEntrances() {
    assertHidesToken(Reset.class, route -> route.responseBody("name"));
    assertHidesToken(Reset.class, route -> route.notFoundIfEmpty("name"));
    assertHidesToken(
        Reset.class, route -> route.status(204).responseHeader("Set-Cookie", "t={reply.token}"));
    assertHidesToken(Login.class, route -> route.status(204));
    assertHidesToken(Login.class, route -> route.status(Granted.class, 204));
    assertHidesToken(Export.class, route -> route.produces("text/plain").responseBody("name"));
  }

  private static void assertHidesToken(
      Class<? extends Logins> message, Consumer<RouteOptions> options) {
    String name = message.getSimpleName();
    assertRejected(
        http -> http.post("/a", message, options).withDefaultRoutes(),
        "POST /a",
        "'token'",
        "withDefaultRoutes()",
        name);
    assertRejected(
        http -> http.post("/a", message, options).withGrpcMethods(),
        "POST /a",
        "'token'",
        "withGrpcMethods()",
        name);
  }

  @Test
  void boundComponentPreventsOnlyTheDefaultRoute() {
    for (Consumer<RouteOptions> binding :
        List.<Consumer<RouteOptions>>of(
            route -> route.requestHeader("X-User", "user"), route -> route.cookie("sid", "user"))) {
      assertRejected(
          http -> http.post("/a", Reset.class, binding).withDefaultRoutes(Reset.class),
          "POST /a",
          "binds 'user'",
          "POST /logins/reset");
      assertThat(
              grpcMethods(expose(http -> http.post("/a", Reset.class, binding).withGrpcMethods())))
          .containsExactly("reset");
    }
  }

  @Test
  void optionsThatWithholdNothingAllowDefaultRoutes() {
    ExposedService<Logins> service =
        expose(
            http ->
                http.withDefaultRoutes()
                    .get(
                        "/a",
                        Lookup.class,
                        route ->
                            route
                                .commaSeparated("tags")
                                .responseBody("name")
                                .produces("text/plain")
                                .attachment("a.txt"))
                    .post("/b", Login.class, route -> route.status(201).status(Denied.class, 204))
                    .post(
                        "/c",
                        Reset.class,
                        route -> route.body("user").responseHeader("X-Token", "{reply.token}"))
                    .post("/d", Purge.class, route -> route.status(204).operationId("purgeAll")));

    assertThat(service.describe()).contains("POST /logins/lookup", "POST /logins/reset");
  }

  /** Fails for a new option. Decide what other entrances must do about it, and test that. */
  @Test
  void everyOptionIsClassified() {
    Stream<String> hiding = Stream.of("responseBody", "notFoundIfEmpty", "status");
    Stream<String> binding = Stream.of("requestHeader", "cookie", "entityKey");
    Stream<String> limiting = Stream.of("maxBody", "rawBody", "form", "fileType");
    Stream<String> cosmetic =
        Stream.of(
            "body",
            "commaSeparated",
            "fileName",
            "errorStatus",
            "responseHeader",
            "produces",
            "attachment",
            "operationId");

    assertThat(
            Stream.of(RouteOptions.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(hiding, binding, limiting, cosmetic).flatMap(names -> names).toList());
  }
}
