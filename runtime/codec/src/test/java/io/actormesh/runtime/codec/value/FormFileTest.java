package io.actormesh.runtime.codec.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.Wire;
import io.actormesh.runtime.codec.json.DiagnosticJson;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where a contract can contain files, and their encodings. */
class FormFileTest {

  sealed interface Command {}

  record Page(int number, FormFile scan) {}

  record Upload(FormFile cover, Optional<FormFile> back, List<Page> pages, ActorRef<Done> replyTo)
      implements Command {}

  sealed interface Misplaced {}

  record Tell(List<FormFile> files) implements Misplaced {}

  record Download(ActorRef<Page> replyTo) implements Misplaced {}

  record Feed(Source<FormFile, NotUsed> files, ActorRef<Done> replyTo) implements Misplaced {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("books", Command.class);
  private static final Operation<Command> OPERATION = CONTRACT.operations().get(0);
  private static final FormFile COVER = FormFile.of("ä.png", "image/png", "secret".getBytes(UTF_8));
  private static final Upload UPLOAD =
      new Upload(
          COVER,
          Optional.of(FormFile.of("", "", new byte[0])),
          List.of(new Page(1, COVER)),
          PlaceholderRef.INSTANCE.unsafeUpcast());

  private static FormFile readCover(String json) {
    byte[] body = ("{\"cover\":" + json + "}").getBytes(UTF_8);
    return ((Upload) new JsonMessages().read(OPERATION, body, Map.of())).cover();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cbor", "kryo", "compact-1"})
  void filesInMemoryTravelInsideTheMessage(String name) {
    PayloadCodec codec = Codecs.named(name);
    byte[] bytes = Wire.request(codec, OPERATION, UPLOAD);

    assertThat(Wire.request(codec, OPERATION, bytes, UPLOAD.replyTo())).isEqualTo(UPLOAD);
    assertThat(ContractSelfCheck.check(CONTRACT, codec)).isEmpty();
  }

  @Test
  void damagedBytesAreRejectedOrHaveAConsistentSize() throws Exception {
    Random random = new Random(1);
    byte[] valid = FileBytes.encode(COVER, FileAddresses.UNSUPPORTED);
    for (int i = 0; i < 2000; i++) {
      byte[] bytes = Arrays.copyOf(valid, valid.length - random.nextInt(3));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      FormFile file;
      try {
        file = FileBytes.decode(bytes, FileAddresses.UNSUPPORTED);
      } catch (FieldProblem rejected) {
        continue;
      }
      assertThat(file.open().readAllBytes()).hasSize((int) file.size());
    }
  }

  @Test
  void jsonHasInlineContentsAndANameWithoutDirectories() {
    assertThat(
            readCover(
                """
                {"name": "../x/ä.png", "mediaType": "image/png", "contents": "c2VjcmV0"}"""))
        .isEqualTo(COVER);
  }

  @Test
  void jsonCannotReferToContentsOrBreakAHeader() {
    assertThatThrownBy(
            () ->
                readCover(
                    """
                    {"name": "a", "mediaType": "a/b", "contents": "", "address": "1 2 3"}"""))
        .hasMessageContainingAll("cover", "address");
    assertThatThrownBy(
            () ->
                readCover(
                    """
                    {"name": "a", "mediaType": "a/b\\r\\nX: y", "contents": ""}"""))
        .hasMessageContaining("control characters");
  }

  @Test
  void tapsAndLogsOmitTheContents() {
    assertThat(new String(new DiagnosticJson().writeMessage(OPERATION, UPLOAD), UTF_8))
        .contains("\"cover\":{\"name\":\"ä.png\",\"mediaType\":\"image/png\",\"size\":6}");
    assertThat(COVER).hasToString("FormFile[name=ä.png, mediaType=image/png, size=6]");
  }

  @Test
  void filesThatWouldOutliveTheirRequestAreRejected() {
    assertThatThrownBy(() -> ServiceContract.of("books", Misplaced.class))
        .isInstanceOf(ContractException.class)
        .hasMessageContainingAll(
            "Tell", "replyTo", "Download", "Feed", "cannot contain a FormFile");
    assertThatThrownBy(() -> StoredType.of("books", List.of(Page.class)))
        .isInstanceOf(ContractException.class)
        .hasMessageContainingAll("Page", "your own storage");
    // A reminder stores the message of an operation.
    assertThatThrownBy(() -> new StoredCodec(OPERATION.message()).encode(UPLOAD))
        .isInstanceOf(CodecException.class)
        .hasMessageContainingAll("cover", "your own storage");
    assertThat(OPERATION.canCrossClusters()).isFalse();
  }
}
