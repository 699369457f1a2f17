package io.actormesh.it;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Two test services that read the files of forms, and the main class of their nodes. */
public final class Scans {
  static final ServiceContract<Command> FRONT = contract("front");
  static final ServiceContract<Command> BACK = contract("back");

  sealed interface Command {}

  /** Replies with the name and the checksum of each file, which is read in both ways. */
  record Check(List<FormFile> files, ActorRef<List<String>> replyTo) implements Command {}

  /** Passes the files to the other service. */
  record Forward(List<FormFile> files, ActorRef<List<String>> replyTo) implements Command {}

  record Echo(FormFile files, ActorRef<Source<byte[], NotUsed>> replyTo) implements Command {}

  /** Leaves the file and the reply to the test. */
  record Hold(FormFile files, ActorRef<Done> replyTo) implements Command {}

  /** Fails every other attempt after reading the files. */
  record Flaky(List<FormFile> files, ActorRef<List<String>> replyTo) implements Command {}

  final AtomicInteger attempts = new AtomicInteger();
  final BlockingQueue<Hold> held = new LinkedBlockingQueue<>();

  public static void main(String[] args) {
    MeshNodeBuilder node = MeshNode.builder();
    new Scans().declare(node);
    var unused = node.start();
  }

  private static ServiceContract<Command> contract(String name) {
    Duration deadline = Duration.ofMinutes(2);
    return ServiceContract.builder(name, Command.class)
        .operation(Check.class, op -> op.deadline(deadline))
        .operation(Forward.class, op -> op.deadline(deadline))
        .operation(Flaky.class, op -> op.deadline(deadline).idempotent())
        .operation(Hold.class, op -> op.deadline(deadline))
        .operation(Echo.class, op -> op.deadline(deadline))
        .build();
  }

  void declare(MeshNodeBuilder node) {
    for (ServiceContract<Command> contract : List.of(FRONT, BACK)) {
      node.hostWith(
          contract,
          clients -> Behaviors.setup(actor -> create(clients.client(BACK), actor.getSystem())));
    }
    long max = 1L << 30;
    node.expose(
        FRONT,
        http ->
            http.post("/check", Check.class, route -> route.form().maxBody(max))
                .post("/forward", Forward.class, route -> route.form().maxBody(max))
                .post("/flaky", Flaky.class, route -> route.form().maxBody(max))
                .post("/hold", Hold.class, route -> route.form().maxBody(max))
                .post(
                    "/echo",
                    Echo.class,
                    route -> route.form().maxBody(max).produces("application/octet-stream")));
  }

  private Behavior<Command> create(ServiceClient<Command> back, ActorSystem<?> system) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Check check) {
            List<String> blocking = check.files().stream().map(Scans::readBlocking).toList();
            var unused =
                Source.from(check.files())
                    .mapAsync(4, file -> read(file, system))
                    .runWith(Sink.seq(), system)
                    .thenAccept(
                        all -> check.replyTo().tell(all.equals(blocking) ? blocking : List.of()));
          } else if (message instanceof Forward forward) {
            var unused =
                back.onBehalfOf(forward.replyTo())
                    .<List<String>>ask(replyTo -> new Check(forward.files(), replyTo))
                    .thenAccept(forward.replyTo()::tell);
          } else if (message instanceof Flaky flaky) {
            List<String> all = flaky.files().stream().map(Scans::readBlocking).toList();
            if (attempts.incrementAndGet() % 2 == 1) {
              throw new IllegalStateException("expected by the test");
            }
            flaky.replyTo().tell(all);
          } else if (message instanceof Echo echo) {
            echo.replyTo().tell(echo.files().contents());
          } else {
            held.add((Hold) message);
          }
          return Behaviors.same();
        });
  }

  static String readBlocking(FormFile file) {
    CRC32 checksum = new CRC32();
    try (InputStream in = new CheckedInputStream(file.open(), checksum)) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.name() + ":" + checksum.getValue();
  }

  static CompletionStage<String> read(FormFile file, ActorSystem<?> system) {
    CRC32 checksum = new CRC32();
    return file.contents()
        .runForeach(checksum::update, system)
        .thenApply(done -> file.name() + ":" + checksum.getValue());
  }

  /** Returns the reply to {@link #form} from an operation that checks the files. */
  static String expected(byte[]... files) {
    List<String> all = new ArrayList<>();
    for (byte[] file : files) {
      all.add('"' + readBlocking(FormFile.of("f" + all.size(), "", file)) + '"');
    }
    return "[" + String.join(",", all) + "]";
  }

  static HttpRequest form(URI uri, byte[]... files) {
    List<BodyPublisher> body = new ArrayList<>();
    for (int i = 0; i < files.length; i++) {
      String disposition = "Content-Disposition: form-data; name=files; filename=f" + i;
      body.add(BodyPublishers.ofString("--boundary\r\n" + disposition + "\r\n\r\n"));
      byte[] file = files[i];
      body.add(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(file)));
      body.add(BodyPublishers.ofString("\r\n"));
    }
    body.add(BodyPublishers.ofString("--boundary--\r\n"));
    return HttpRequest.newBuilder(uri)
        .header("Content-Type", "multipart/form-data; boundary=boundary")
        .timeout(Duration.ofMinutes(2))
        .POST(BodyPublishers.concat(body.toArray(BodyPublisher[]::new)))
        .build();
  }

  static byte[] random(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }
}
