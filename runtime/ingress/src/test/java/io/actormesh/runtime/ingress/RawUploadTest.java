package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class RawUploadTest {
  sealed interface Command {}

  record Upload(Source<byte[], NotUsed> file, ActorRef<String> replyTo) implements Command {}

  record Echo(Source<byte[], NotUsed> file, ActorRef<Source<byte[], NotUsed>> replyTo)
      implements Command {}

  @Test
  void uploadWithAStreamedReplyCanPauseOnlyAfterItsCallHasStarted() throws Exception {
    ExposedService<Command> exposed =
        ExposedService.of(
            ServiceContract.of("files", Command.class),
            http ->
                http.post("/raw", Echo.class, r -> r.rawBody("file", "*/*").produces("text/plain"))
                    .post("/form", Echo.class, r -> r.form().produces("text/plain")));
    IngressSettings s = IngressFixture.withConfig("");
    Duration timeout = Duration.ofMillis(300);
    Duration patient = Duration.ofSeconds(30);
    IngressSettings settings =
        new IngressSettings(
            s.listener(),
            new IngressSettings.Requests(100, 1_000, timeout, patient, patient, false),
            s.connections(),
            s.drain(),
            s.stream(),
            s.security(),
            s.api(),
            s.http());
    try (IngressFixture ingress = new IngressFixture(settings, exposed)) {
      ingress.gateway.respondWith(
          message -> CompletableFuture.completedFuture(((Echo) message).file()));
      try (Socket echoed = startUpload(ingress, "/raw")) {
        assertThat(Uploads.status(echoed)).isEqualTo(200);
        // The timeout of a later form shows that the first upload has paused for at least as long.
        try (Socket stalled = startUpload(ingress, "/form")) {
          assertThat(Uploads.status(stalled)).isEqualTo(408);
        }
        echoed.getOutputStream().write("last".getBytes(ISO_8859_1));

        assertThat(new String(echoed.getInputStream().readAllBytes(), ISO_8859_1))
            .contains("first")
            .endsWith("last\r\n0\r\n\r\n");
      }
    }
  }

  /** Sends a request without the last four bytes of its body. */
  private static Socket startUpload(IngressFixture ingress, String path) throws IOException {
    int port = ingress.request("POST", path).build().uri().getPort();
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(60_000);
    String request =
        "POST "
            + path
            + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\nMesh-Deadline: 2s\r\nContent-Type: "
            + Uploads.MULTIPART
            + "\r\nContent-Length: 9\r\n\r\nfirst";
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return socket;
  }

  @Test
  void serviceCanStopReadingButCannotReadAgain() throws Exception {
    ExposedService<Command> exposed =
        ExposedService.of(
            ServiceContract.of("files", Command.class),
            http ->
                http.put("/file", Upload.class, r -> r.rawBody("file", "*/*").maxBody(1 << 22)));
    try (IngressFixture ingress =
        new IngressFixture(IngressFixture.settings(false, 1 << 20), exposed)) {
      ingress.gateway.respondWith(
          message -> {
            Source<byte[], NotUsed> file = ((Upload) message).file();
            return file.runWith(Sink.head(), ingress.system)
                .thenCompose(first -> file.runWith(Sink.head(), ingress.system))
                .handle((second, failure) -> String.valueOf(failure));
          });
      HttpRequest.Builder upload =
          ingress.request("PUT", "/file").PUT(BodyPublishers.ofByteArray(new byte[1 << 22]));

      assertThat(ingress.send(upload).body()).contains("Read it once");
    }
  }
}
