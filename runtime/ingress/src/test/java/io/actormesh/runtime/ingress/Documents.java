package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** A contract with forms, files and conditional requests. */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
final class Documents {
  sealed interface Command {}

  record Subscribe(
      String email, int count, boolean news, List<String> topics, ActorRef<Done> replyTo)
      implements Command {}

  record Attach(
      String title, byte[] file, Optional<String> name, String type, ActorRef<Done> replyTo)
      implements Command {}

  record Write(String name, String text, ActorRef<Done> replyTo) implements Command {}

  record Read(String name, ActorRef<Document> replyTo) implements Command {}

  record Update(String name, String version, ActorRef<Done> replyTo) implements Command {}

  record Changes(Optional<Instant> since, ActorRef<Done> replyTo) implements Command {}

  record Search(List<Integer> ids, List<String> tags, ActorRef<Done> replyTo) implements Command {}

  record Visit(int id, boolean paid, Instant time, ActorRef<Done> replyTo) implements Command {}

  record Schedule(ActorRef<Times> replyTo) implements Command {}

  record Times(OffsetDateTime start, OffsetTime opens, LocalDateTime local, LocalTime closes) {}

  record Document(
      String name, String type, int version, Instant changed, String text, byte[] data) {}

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("documents", Command.class);

  static final ExposedService<Command> EXPOSED =
      ExposedService.of(
          CONTRACT,
          http ->
              http.post("/subscriptions", Subscribe.class, RouteOptions::form)
                  .post(
                      "/attachments",
                      Attach.class,
                      route -> route.form().fileName("file", "name").fileType("file", "type"))
                  .put("/texts/{name}", Write.class, route -> route.rawBody("text", "text/*"))
                  .get(
                      "/texts/{name}",
                      Read.class,
                      route ->
                          route
                              .responseBody("text")
                              .produces("text/plain")
                              .responseHeader("ETag", "\"{reply.version}\"")
                              .responseHeader("Last-Modified", "{reply.changed}"))
                  .get(
                      "/texts/{name}.bin",
                      Read.class,
                      route ->
                          route
                              .responseBody("data")
                              .produces("{reply.type}")
                              .attachment("{reply.name}"))
                  .post(
                      "/texts/{name}:touch",
                      Update.class,
                      route -> route.requestHeader("If-Match", "version"))
                  .get(
                      "/changes",
                      Changes.class,
                      route -> route.requestHeader("If-Modified-Since", "since"))
                  .get("/search", Search.class, route -> route.commaSeparated("ids"))
                  .get("/schedule", Schedule.class)
                  .post("/visits", Visit.class)
                  .get("/visits", Visit.class));

  private Documents() {}
}
