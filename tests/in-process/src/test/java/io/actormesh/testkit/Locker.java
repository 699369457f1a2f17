package io.actormesh.testkit;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.RouteHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A service that counts what it receives through each kind of transfer. */
final class Locker {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("locker", Command.class);
  static final int CHUNK_BYTES = 64 * 1024;

  sealed interface Command {}

  /** Reads a file, and makes a nested call for each chunk and at the end. */
  record Put(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Command {}

  record Post(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Command {}

  /** Blocks its thread until the file has ended. */
  record Block(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Command {}

  /** Passes a file on to {@link Post}. */
  record Relay(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Command {}

  /** Never replies, whether or not it reads the file. */
  record Hang(boolean read, Source<byte[], NotUsed> file, ActorRef<Long> replyTo)
      implements Command {}

  record Spool(FormFile file, ActorRef<Long> replyTo) implements Command {}

  record Sum(Source<Long, NotUsed> numbers, ActorRef<Long> replyTo) implements Command {}

  record Length(String text, ActorRef<Long> replyTo) implements Command {}

  record Echo(long number, ActorRef<Long> replyTo) implements Command {}

  record Get(int chunks, ActorRef<Source<byte[], NotUsed>> replyTo) implements Command {}

  /** The number of bytes that {@link Post} and {@link Block} have read. */
  final AtomicLong received = new AtomicLong();

  void declare(MeshNodeBuilder node) {
    node.hostWith(
            CONTRACT, clients -> Behaviors.setup(context -> create(clients, context.getSystem())))
        .expose(CONTRACT, Locker::routes)
        .route(
            "GET /endless",
            RouteHandler.async(
                (request, clients) ->
                    CompletableFuture.completedFuture(
                        HttpResponse.create()
                            .withEntity(
                                HttpEntities.createChunked(
                                    ContentTypes.APPLICATION_OCTET_STREAM,
                                    Source.repeat(ByteString.fromString("x"))
                                        .throttle(1, SlowClient.INTERVAL))))))
        .route(
            "POST /handler",
            RouteHandler.async(
                (request, clients) -> {
                  Source<byte[], NotUsed> file =
                      request
                          .http()
                          .entity()
                          .getDataBytes()
                          .map(ByteString::toArray)
                          .mapMaterializedValue(unused -> NotUsed.notUsed());
                  return clients
                      .client(CONTRACT)
                      .<Long>ask(to -> new Post(file, to))
                      .thenApply(bytes -> HttpResponse.create().withEntity(bytes.toString()));
                }));
  }

  private static void routes(RouteBuilder<Command> http) {
    http.post("/raw", Put.class, route -> route.rawBody("file", "*/*"))
        .post("/form", Post.class, route -> route.form())
        .post("/relay", Relay.class, route -> route.rawBody("file", "*/*"))
        .post("/hang/{read}", Hang.class, route -> route.rawBody("file", "*/*"))
        .post("/spool", Spool.class, route -> route.rawBody("file", "*/*"))
        .post("/sum", Sum.class)
        .post("/length", Length.class, route -> route.rawBody("text", "text/plain"))
        .get("/file", Get.class, route -> route.produces("application/octet-stream"));
  }

  private Behavior<Command> create(ServiceClients clients, ActorSystem<?> system) {
    return clients
        .handlers(CONTRACT)
        .onAsync(
            Put.class,
            Put::replyTo,
            (put, bound) ->
                put.file()
                    .mapAsync(1, chunk -> echo(bound, chunk.length))
                    .runFold(0L, Long::sum, system)
                    .thenCompose(bytes -> echo(bound, bytes)))
        .onAsync(Post.class, Post::replyTo, (post, unused) -> count(post.file(), system))
        .on(
            Block.class,
            Block::replyTo,
            (block, unused) -> count(block.file(), system).toCompletableFuture().join())
        .onAsync(
            Relay.class,
            Relay::replyTo,
            (relay, bound) -> bound.client(CONTRACT).<Long>ask(to -> new Post(relay.file(), to)))
        .onAsync(
            Hang.class,
            Hang::replyTo,
            (hang, unused) -> {
              if (hang.read()) {
                var unusedEnd = hang.file().runWith(Sink.ignore(), system);
              }
              return new CompletableFuture<Long>();
            })
        .onAsync(
            Sum.class, Sum::replyTo, (sum, unused) -> sum.numbers().runFold(0L, Long::sum, system))
        .on(Length.class, Length::replyTo, (length, unused) -> (long) length.text().length())
        .on(Spool.class, Spool::replyTo, (spool, unused) -> spool.file().size())
        .on(Echo.class, Echo::replyTo, (echo, unused) -> echo.number())
        .on(
            Get.class,
            Get::replyTo,
            (get, unused) -> Source.range(1, get.chunks()).map(index -> new byte[CHUNK_BYTES]))
        .build();
  }

  private CompletionStage<Long> count(Source<byte[], NotUsed> file, ActorSystem<?> system) {
    return file.runFold(
        0L,
        (bytes, chunk) -> {
          received.addAndGet(chunk.length);
          return bytes + chunk.length;
        },
        system);
  }

  private static CompletionStage<Long> echo(ServiceClients bound, long number) {
    return bound.client(CONTRACT).<Long>ask(to -> new Echo(number, to));
  }
}
