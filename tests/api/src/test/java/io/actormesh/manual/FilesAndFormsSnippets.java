package io.actormesh.manual;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.ingress.RouteBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** The code of docs/how-to/files-and-forms.md, and that of conditional requests. */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
final class FilesAndFormsSnippets {
  sealed interface Command {}

  record Subscribe(String email, boolean weekly, List<String> topics, ActorRef<Done> replyTo)
      implements Command {}

  record Place(String city, String country) {}

  record Upload(String title, List<FormFile> photos, Optional<Place> place, ActorRef<Done> replyTo)
      implements Command {}

  record Put(String name, FormFile file, ActorRef<Done> replyTo) implements Command {}

  record Chunk(String type, byte[] data) {}

  record Download(String name, ActorRef<Source<Chunk, NotUsed>> replyTo) implements Command {}

  record Part(long size, int version, byte[] data) {}

  record Play(String name, long offset, ActorRef<Source<Part, NotUsed>> replyTo)
      implements Command {}

  record Page(int version, Instant changed, String text) {}

  record GetPage(String name, ActorRef<Page> replyTo) implements Command {}

  void routes(RouteBuilder<Command> http) {
    http.post("/subscriptions", Subscribe.class, route -> route.form());

    http.post("/albums", Upload.class, route -> route.form().maxBody(100_000_000));
    http.put(
        "/files/{name}", Put.class, route -> route.rawBody("file", "image/*").maxBody(1 << 30));

    http.get(
        "/files/{name}",
        Download.class,
        route -> route.responseBody("data").produces("{reply.type}").attachment("{request.name}"));

    http.get(
        "/videos/{name}",
        Play.class,
        route ->
            route
                .requestHeader("Range", "offset")
                .responseBody("data")
                .produces("video/webm")
                .responseHeader("Content-Length", "{reply.size}")
                .responseHeader("ETag", "\"{reply.version}\""));

    http.get(
        "/pages/{name}",
        GetPage.class,
        route ->
            route
                .responseHeader("ETag", "\"{reply.version}\"")
                .responseHeader("Last-Modified", "{reply.changed}"));
  }
}
