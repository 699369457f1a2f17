package io.actormesh.grpc.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.FormFile;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class FileFieldsTest {
  sealed interface Albums {}

  record Upload(List<FormFile> photos, ActorRef<Done> replyTo) implements Albums {}

  @Test
  void clientSendsTheContentsOfAFileInline() {
    SchemaClient<Albums> client = SchemaClient.of("albums", Albums.class);

    Albums request =
        client.request(
            "Upload", "photos { value { name: 'a.png' media_type: 'image/png' contents: 'abc' } }");

    assertThat(((Upload) request).photos())
        .containsExactly(FormFile.of("a.png", "image/png", "abc".getBytes(UTF_8)));
    assertThat(client.fieldNames("FileData")).containsExactly("name", "media_type", "contents");
  }
}
