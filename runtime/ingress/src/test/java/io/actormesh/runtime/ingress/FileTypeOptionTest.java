package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class FileTypeOptionTest {
  sealed interface Command {}

  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  record Upload(String type, byte[] file, ActorRef<String> replyTo) implements Command {}

  @Test
  void mediaTypeOfAPartIsNormalizedIfItCanBeParsed() throws Exception {
    Map<String, String> expected =
        Map.of(
            "IMAGE/PNG", "image/png",
            "image/png;charset=UTF-8", "image/png",
            "image/png; name=a.png", "image/png; name=a.png",
            "application/json; charset=utf-8", "application/json",
            "text/csv", "text/csv",
            "text/plain; charset=UTF-8", "text/plain; charset=UTF-8",
            "video/webm;codecs=vp8,opus", "video/webm;codecs=vp8,opus",
            "nonsense", "nonsense");
    ExposedService<Command> exposed =
        ExposedService.of(
            ServiceContract.of("files", Command.class),
            http -> http.post("/file", Upload.class, r -> r.form().fileType("file", "type")));
    try (IngressFixture ingress = new IngressFixture(IngressFixture.withConfig(""), exposed)) {
      ingress.gateway.respondWith(
          message -> CompletableFuture.completedFuture(((Upload) message).type()));
      for (Map.Entry<String, String> type : expected.entrySet()) {
        String part = Uploads.file("x").replace("video/webm;codecs=vp8,opus", type.getKey());
        HttpRequest.Builder upload =
            ingress
                .request("POST", "/file")
                .header("Content-Type", Uploads.MULTIPART)
                .POST(BodyPublishers.ofString(part + Uploads.END));

        assertThat(ingress.send(upload).body()).isEqualTo('"' + type.getValue() + '"');
      }
    }
  }
}
