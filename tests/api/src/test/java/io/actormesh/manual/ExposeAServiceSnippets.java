package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/expose-a-service.md. */
final class ExposeAServiceSnippets {

  interface Greeter {
    ServiceContract<Command> CONTRACT = ServiceContract.of("greeter", Command.class);

    sealed interface Command {}

    record Greet(String name, ActorRef<Greeting> replyTo) implements Command {}

    record Greeting(String text) {}

    static Behavior<Command> create() {
      return Behaviors.empty();
    }
  }

  sealed interface Users {
    ServiceContract<Users> CONTRACT = ServiceContract.of("users", Users.class);
  }

  record CreateUser() implements Users {}

  record GetUser() implements Users {}

  record DeleteUser() implements Users {}

  record NameTaken() {}

  void defaultRoutes() {
    MeshNode.builder().host(Greeter.CONTRACT, Greeter::create).expose(Greeter.CONTRACT).start();
  }

  MeshNodeBuilder customRoutes(MeshNodeBuilder node) {
    return node.expose(
        Users.CONTRACT,
        http ->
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
                .delete("/users/{name}", DeleteUser.class, route -> route.errorStatus(404)));
  }
}
