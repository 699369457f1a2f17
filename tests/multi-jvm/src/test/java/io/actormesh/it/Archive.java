package io.actormesh.it;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** A test service with each kind of route that does not use JSON, and its own errors and login. */
final class Archive {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("archive", Command.class);
  static final String SESSION = "s3cret";
  static final int CHUNK_BYTES = 64 * 1024;
  static final int MAX_BYTES = 32 * 1024 * 1024;

  sealed interface Command {}

  record Put(String name, Source<byte[], NotUsed> file, ActorRef<Receipt> replyTo)
      implements Command {}

  record Post(String title, String name, Source<byte[], NotUsed> file, ActorRef<Receipt> replyTo)
      implements Command {}

  /** Uploads a file that the service is still reading when it replies. */
  record Drop(Source<byte[], NotUsed> file, ActorRef<Done> replyTo) implements Command {}

  /** Uploads a file that the service does not read. */
  record Skip(Source<byte[], NotUsed> file, ActorRef<Done> replyTo) implements Command {}

  record Get(String name, int chunks, ActorRef<StatusReply<Source<Chunk, NotUsed>>> replyTo)
      implements Command {}

  record Label(String text, List<Integer> ids, ActorRef<String> replyTo) implements Command {}

  record Receipt(String name, long bytes, long checksum) {}

  @SuppressWarnings("ArrayRecordComponent") // The records are never compared.
  record Chunk(String type, byte[] data) {}

  record ErrorBody(String reason) {}

  /** The results of the uploads, in the order in which the service began to read them. */
  final BlockingQueue<CompletableFuture<Receipt>> uploads = new LinkedBlockingQueue<>();

  /** The number of chunks that downloads have produced. */
  final AtomicInteger produced = new AtomicInteger();

  void declare(MeshNodeBuilder node) {
    node.hostWith(
            CONTRACT, clients -> Behaviors.setup(context -> create(clients, context.getSystem())))
        .expose(CONTRACT, Archive::routes)
        .authenticator(
            List.of(AuthenticationScheme.header("X-Session"), AuthenticationScheme.http("Basic")),
            (headers, clients) ->
                completedFuture(
                    headers
                        .firstValue("X-Session")
                        .filter(SESSION::equals)
                        .map(session -> HttpCaller.of("ann"))))
        .errorResponses(
            ErrorBody.class,
            failure -> failure.respond(failure.status(), new ErrorBody(failure.detail())));
  }

  private static void routes(RouteBuilder<Command> http) {
    http.put("/skipped", Skip.class, route -> route.rawBody("file", "*/*").maxBody(MAX_BYTES))
        .put(
            "/files/{name}",
            Put.class,
            route ->
                route
                    .rawBody("file", "application/octet-stream")
                    .maxBody(MAX_BYTES)
                    .operationId("putFile"))
        .post(
            "/files",
            Post.class,
            route ->
                route.form().fileName("file", "name").maxBody(MAX_BYTES).operationId("postFile"))
        .post(
            "/drops",
            Drop.class,
            route -> route.rawBody("file", "*/*").maxBody(MAX_BYTES).status(202))
        .get(
            "/files/{name}",
            Get.class,
            route ->
                route
                    .responseBody("data")
                    .produces("{reply.type}")
                    .attachment("{request.name}")
                    .responseHeader("ETag", "\"{request.chunks}\"")
                    .errorStatus(404)
                    .operationId("getFile"))
        .post(
            "/labels",
            Label.class,
            route -> route.form().produces("text/plain").operationId("addLabel"))
        .get(
            "/labels",
            Label.class,
            route -> route.commaSeparated("ids").produces("text/plain").operationId("findLabel"));
  }

  private Behavior<Command> create(ServiceClients clients, ActorSystem<?> system) {
    return clients
        .handlers(CONTRACT)
        .on(Skip.class, Skip::replyTo, (skip, unused) -> Done.done())
        .onAsync(Put.class, Put::replyTo, (put, unused) -> read(put.name(), put.file(), system))
        .onAsync(
            Post.class,
            Post::replyTo,
            (post, unused) -> read(post.title() + " " + post.name(), post.file(), system))
        .onAsync(
            Drop.class,
            Drop::replyTo,
            (drop, unused) -> {
              CompletableFuture<Done> started = new CompletableFuture<>();
              var unusedResult =
                  read(
                      "dropped",
                      drop.file().wireTap(chunk -> started.complete(Done.done())),
                      system);
              return started;
            })
        .onStatus(Get.class, Get::replyTo, (get, unused) -> download(get))
        .on(Label.class, Label::replyTo, (label, unused) -> label.text() + label.ids())
        .build();
  }

  private CompletableFuture<Receipt> read(
      String name, Source<byte[], NotUsed> file, ActorSystem<?> system) {
    CRC32 checksum = new CRC32();
    CompletableFuture<Receipt> receipt =
        file.runFold(
                0L,
                (bytes, chunk) -> {
                  checksum.update(chunk);
                  return bytes + chunk.length;
                },
                system)
            .thenApply(bytes -> new Receipt(name, bytes, checksum.getValue()))
            .toCompletableFuture();
    uploads.add(receipt);
    return receipt;
  }

  private Source<Chunk, NotUsed> download(Get get) {
    if (get.name().equals("missing")) {
      throw new StatusReply.ErrorMessage("No such file.");
    }
    return Source.range(1, get.chunks())
        .map(
            number -> {
              produced.incrementAndGet();
              if (get.name().equals("damaged") && number == 3) {
                throw new IOException("The disk has failed.");
              }
              byte[] data = new byte[CHUNK_BYTES];
              Arrays.fill(data, number.byteValue());
              return new Chunk("image/png", data);
            });
  }
}
