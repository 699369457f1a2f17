package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class RawUploadTest {
  sealed interface Command {}

  record Upload(Source<byte[], NotUsed> file, ActorRef<String> replyTo) implements Command {}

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
