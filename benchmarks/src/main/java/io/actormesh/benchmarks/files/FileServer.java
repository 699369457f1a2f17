package io.actormesh.benchmarks.files;

import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.extractDataBytes;
import static org.apache.pekko.http.javadsl.server.Directives.fileUpload;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.onSuccess;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;
import static org.apache.pekko.http.javadsl.server.Directives.withSizeLimit;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import java.util.Random;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A server that counts the bytes of uploads, and generates those of downloads. Its argument is
 * {@code mesh} or {@code pekko}. It prints its HTTP port and its cluster port.
 */
public final class FileServer {
  static final int CHUNK_BYTES = 64 * 1024;
  static final int CHUNKS = 16 * 1024;
  static final long BYTES = (long) CHUNK_BYTES * CHUNKS;

  private static final long MAX_BODY = 2 * BYTES;
  private static final byte[] CHUNK = new byte[CHUNK_BYTES];
  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("files", Command.class);

  public sealed interface Command {}

  public record Upload(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Command {}

  public record Download(ActorRef<Source<byte[], NotUsed>> replyTo) implements Command {}

  private FileServer() {}

  public static void main(String[] arguments) {
    new Random(1).nextBytes(CHUNK);
    System.out.println("PORTS " + (arguments[0].equals("mesh") ? startNode() : startPekko()));
  }

  private static String startNode() {
    MeshNode node =
        MeshNode.builder()
            .config(ConfigFactory.parseString("actormesh.services.files.deadline = 5 min"))
            .hostWith(
                CONTRACT,
                clients -> Behaviors.setup(context -> service(clients, context.getSystem())))
            .expose(
                CONTRACT,
                http ->
                    http.put(
                            "/file",
                            Upload.class,
                            route -> route.rawBody("file", "*/*").maxBody(MAX_BODY))
                        .post("/file", Upload.class, route -> route.form().maxBody(MAX_BODY))
                        .get(
                            "/file",
                            Download.class,
                            route -> route.produces("application/octet-stream")))
            .start();
    return node.httpPort().orElseThrow() + " " + node.clusterPort();
  }

  private static Behavior<Command> service(ServiceClients clients, ActorSystem<?> system) {
    return clients
        .handlers(CONTRACT)
        .onAsync(
            Upload.class,
            Upload::replyTo,
            (upload, unused) ->
                upload.file().runFold(0L, (sum, chunk) -> sum + chunk.length, system))
        .on(
            Download.class,
            Download::replyTo,
            (download, unused) -> Source.repeat(CHUNK).take(CHUNKS))
        .build();
  }

  private static String startPekko() {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "files",
            ConfigFactory.parseString(
                    "pekko { actor.provider = local, http.server.request-timeout = 5 min }")
                .withFallback(ConfigFactory.load()));
    Source<ByteString, NotUsed> download = Source.repeat(ByteString.fromArray(CHUNK)).take(CHUNKS);
    Route route =
        withSizeLimit(
            MAX_BODY,
            () ->
                concat(
                    put(() -> extractDataBytes(bytes -> count(bytes, system))),
                    post(() -> fileUpload("file", (info, bytes) -> count(bytes, system))),
                    get(
                        () ->
                            complete(
                                HttpEntities.createChunked(
                                    ContentTypes.APPLICATION_OCTET_STREAM, download)))));
    return Http.get(system)
            .newServerAt("127.0.0.1", 0)
            .bind(route)
            .toCompletableFuture()
            .join()
            .localAddress()
            .getPort()
        + " 0";
  }

  private static Route count(Source<ByteString, ?> bytes, ActorSystem<?> system) {
    return onSuccess(
        bytes.runFold(0L, (sum, chunk) -> sum + chunk.size(), system),
        sum -> complete(sum.toString()));
  }
}
