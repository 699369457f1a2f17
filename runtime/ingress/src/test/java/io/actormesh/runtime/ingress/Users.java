package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** A service whose routes reproduce an existing REST API. */
final class Users {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("registry", Command.class);

  private Users() {}

  sealed interface Command {}

  record User(String name, int age) {}

  record CreateUser(User user, String tenant, @Nullable ActorRef<CreateResult> replyTo)
      implements Command {}

  sealed interface CreateResult {}

  record Created(long id) implements CreateResult {}

  sealed interface Refusal extends CreateResult {}

  record NameTaken(String name) implements Refusal {}

  record Closed() implements Refusal {}

  record GetUser(String name, @Nullable ActorRef<Lookup> replyTo) implements Command {}

  record Lookup(Optional<User> user, String version) {}

  record FindUser(String name, @Nullable ActorRef<Optional<User>> replyTo) implements Command {}

  record DeleteUser(String name, @Nullable ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  enum Role {
    ADMIN,
    GUEST
  }

  record SetTags(
      String name,
      List<String> tags,
      Optional<Boolean> dryRun,
      Optional<Role> role,
      List<String> versions,
      Optional<String> session,
      @Nullable ActorRef<String> replyTo)
      implements Command {}

  record Touch(String name) implements Command {}

  record Watch(
      Optional<String> tenant, @Nullable ActorRef<StatusReply<Source<User, NotUsed>>> replyTo)
      implements Command {}

  record Import(Source<User, NotUsed> users, String tenant, @Nullable ActorRef<Created> replyTo)
      implements Command {}

  /** Declares the routes that the manual shows. */
  static void documentedRoutes(RouteBuilder<Command> http) {
    http.post(
            "/users",
            CreateUser.class,
            route ->
                route
                    .body("user")
                    .requestHeader("X-Tenant", "tenant")
                    .status(201)
                    .status(NameTaken.class, 409)
                    .responseHeader("Location", "/users/{request.user.name}"))
        .get("/users/{name}", GetUser.class, route -> route.notFoundIfEmpty("user"))
        .delete("/users/{name}", DeleteUser.class, route -> route.errorStatus(404));
  }

  static ExposedService<Command> exposed() {
    return ExposedService.of(
        CONTRACT,
        http -> {
          documentedRoutes(http);
          http.post(
              "/signups",
              CreateUser.class,
              r ->
                  r.status(Refusal.class, 400)
                      .status(Created.class, 303)
                      .responseHeader("Location", "/users/{reply.id}")
                      .responseHeader(NameTaken.class, "X-Taken", "{reply.name}"));
          http.post("/wrapped", CreateUser.class, r -> r.responseHeader("X-Id", "{reply.id}"));
          http.get(
              "/find/{name}",
              FindUser.class,
              r -> r.notFoundIfEmpty().responseHeader("X-Age", "{reply.age}"));
          http.get(
              "/me",
              GetUser.class,
              r -> r.cookie("user", "name").responseHeader("ETag", "\"{reply.version}\""));
          http.put(
              "/users/{name}/tags",
              SetTags.class,
              r ->
                  r.body("tags")
                      .requestHeader("X-Role", "role")
                      .requestHeader("If-Match", "versions")
                      .cookie("sid", "session")
                      .status(204)
                      .responseHeader("Cache-Control", "no-store")
                      .responseHeader("X-Encoded", "{reply}")
                      .responseHeader("X-Plain", "{+reply}")
                      .responseHeader("Set-Cookie", "sid={reply}; HttpOnly"));
          http.post(
              "/touch", Touch.class, r -> r.requestHeader("x-request-id", "name").status(204));
          http.post("/remove/{name}", DeleteUser.class, r -> r.status(200));
          http.get(
              "/changes", Watch.class, r -> r.requestHeader("X-Tenant", "tenant").errorStatus(403));
          http.post(
              "/imports",
              Import.class,
              r ->
                  r.requestHeader("X-Tenant", "tenant")
                      .status(201)
                      .responseHeader("Location", "/{request.tenant}/imports/{reply.id}"));
        });
  }
}
