package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.ingress.Users.Command;
import io.actormesh.runtime.ingress.Users.CreateResult;
import io.actormesh.runtime.ingress.Users.CreateUser;
import io.actormesh.runtime.ingress.Users.DeleteUser;
import io.actormesh.runtime.ingress.Users.GetUser;
import io.actormesh.runtime.ingress.Users.Import;
import io.actormesh.runtime.ingress.Users.Lookup;
import io.actormesh.runtime.ingress.Users.NameTaken;
import io.actormesh.runtime.ingress.Users.Refusal;
import io.actormesh.runtime.ingress.Users.SetTags;
import io.actormesh.runtime.ingress.Users.Touch;
import io.actormesh.runtime.ingress.Users.Watch;
import io.actormesh.test.ModuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteOptionsValidationTest {

  @Test
  void reportsAllInvalidBindings() {
    assertFindings(
        http ->
            http.get("/a", GetUser.class, r -> r.body("name"))
                .post("/b", Import.class, r -> r.body("tenant"))
                .post("/c/{name}", GetUser.class, r -> r.body("nam").cookie("n", "name"))
                .post(
                    "/d",
                    CreateUser.class,
                    r -> r.requestHeader("X User", "user").requestHeader("Cookie", "tenant"))
                .put(
                    "/e",
                    SetTags.class,
                    r ->
                        r.requestHeader("X-A", "name")
                            .requestHeader("x-a", "role")
                            .cookie("t", "tags")
                            .requestHeader("Content-Type", "session"))
                .post("/f", CreateUser.class, r -> r.body("user").body("tenant")),
        "GET request has no body",
        "body is the operation's stream",
        "'nam', which is not a component of GetUser",
        "both a path parameter and cookie 'n'",
        "invalid header name 'X User'",
        "not supported in a header",
        "Use cookie(name, component)",
        "'x-a' is bound more than once",
        "not supported in a cookie",
        "'Content-Type' cannot be bound",
        "body() is called more than once",
        "not supported in the query");
  }

  @Test
  void rejectsStatusesAndHeadersThatInviteRetry() {
    for (int status : List.of(407, 408, 417, 421, 425, 429, 449, 500, 501, 502, 503, 504, 520)) {
      assertFindings(
          http ->
              http.post(
                      "/a", CreateUser.class, r -> r.status(status).status(NameTaken.class, status))
                  .post("/b", DeleteUser.class, r -> r.errorStatus(status)),
          "retry",
          "retry",
          "retry");
    }
    assertFindings(
        http ->
            http.post(
                "/a",
                Touch.class,
                r ->
                    r.status(307)
                        .responseHeader("Location", "/b")
                        .responseHeader("retry-after", "1")
                        .responseHeader("Refresh", "1")),
        "only for GET",
        "'retry-after' makes clients retry",
        "'Refresh' makes clients retry");
  }

  @Test
  void reportsAllInvalidStatuses() {
    assertFindings(
        http ->
            http.get("/a", GetUser.class, r -> r.status(404).errorStatus(200))
                .get("/b", GetUser.class, r -> r.status(299).status(Lookup.class, 200))
                .get("/c", GetUser.class, r -> r.status(302).notFoundIfEmpty())
                .get("/d", GetUser.class, r -> r.notFoundIfEmpty("version"))
                .post(
                    "/e",
                    CreateUser.class,
                    r ->
                        r.status(Refusal.class, 400)
                            .status(NameTaken.class, 409)
                            .status(String.class, 410))
                .post(
                    "/f",
                    CreateUser.class,
                    r -> r.status(201).status(CreateResult.class, 400).responseHeader("X-A", "1"))
                .post("/g", Touch.class, RouteOptions::notFoundIfEmpty),
        "errorStatus(200) has an unsupported status",
        "GetUser has no StatusReply",
        "status(404) has an unsupported status",
        "status(299) has an unsupported status",
        "Lookup is not one of several reply types",
        "Pass one of [user]",
        "302 has no Location header",
        "'version' is not an optional component",
        "NameTaken has more than one status",
        "String is not one of several reply types",
        "status(201) has no effect",
        "'X-A' has no effect",
        "the reply is not an Optional");
  }

  @Test
  void reportsAllInvalidResponseHeaders() {
    assertFindings(
        http ->
            http.get(
                    "/a",
                    GetUser.class,
                    r ->
                        r.responseHeader("X:A", "1")
                            .responseHeader("X-B", "1\r\nX-C: 2")
                            .responseHeader("X-D", "/users/{name}")
                            .responseHeader("X-E", "{reply.nam}")
                            .responseHeader("X-F", "{reply.user}")
                            .responseHeader("Content-Length", "1")
                            .responseHeader("Access-Control-Allow-Origin", "*")
                            .responseHeader("X-G", "{reply.user.name}")
                            .responseHeader("x-g", "2")
                            .responseHeader("Link", "</a>")
                            .responseHeader("Link", "</b>"))
                .post("/b", Touch.class, r -> r.responseHeader("X-H", "{reply}")),
        "invalid response header name 'X:A'",
        "'X-B' has an invalid value",
        "invalid placeholder in '/users/{name}'",
        "[reply.user, reply.version, request.name]",
        "'{reply.user}' does not refer to a scalar",
        "'Content-Length' is set by the ingress",
        "actormesh.ingress.cors",
        "'x-g' is declared more than once",
        "'{reply}' does not refer to a scalar");
  }

  @Test
  void streamedReplyRejectsResponseOptions() {
    assertFindings(
        http ->
            http.get("/a", Watch.class, r -> r.status(201))
                .get("/b", Watch.class, RouteOptions::notFoundIfEmpty)
                .get("/c", Watch.class, r -> r.responseHeader("X-A", "1"))
                .get("/d", Watch.class, r -> r.status(Users.User.class, 200)),
        "streamed reply",
        "streamed reply",
        "streamed reply",
        "streamed reply");
  }

  @Test
  void manualQuotesCompiledRoutes() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/expose-a-service.md"));
    int start = page.indexOf(".post(\"/users\"");
    String routes = page.substring(start, page.indexOf(")\n```", start));
    String source =
        Files.readString(ModuleFiles.path("src/test/java/io/actormesh/runtime/ingress/Users.java"));
    assertThat(source).containsIgnoringWhitespaces(routes);
  }

  private static void assertFindings(IngressRoutes<Command> routes, String... expected) {
    RouteException thrown =
        catchThrowableOfType(RouteException.class, () -> ExposedService.of(Users.CONTRACT, routes));
    assertThat(thrown.findings()).hasSameSizeAs(expected);
    for (int i = 0; i < expected.length; i++) {
      assertThat(thrown.findings().get(i).toString()).contains(expected[i]);
    }
  }
}
