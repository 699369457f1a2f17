package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the distinction between absent and null fields that PATCH requires: an absent field keeps
 * its value, and a null field clears it.
 */
// The old and new message types have the same names.
@SuppressWarnings({"NullOptional", "SameNameButDifferent"})
class NullOrAbsentTest {
  interface TriState {
    sealed interface Command {}

    record Change(
        Optional<Optional<String>> note,
        Optional<Optional<Integer>> count,
        Optional<Optional<List<Integer>>> sizes)
        implements Command {}
  }

  /** An earlier version of the protocol, which does not distinguish null from absent. */
  interface Plain {
    sealed interface Command {}

    record Change(Optional<String> note, int count, Optional<List<Integer>> sizes)
        implements Command {}
  }

  private static final Operation<TriState.Command> TRI_STATE =
      ServiceContract.of("notes", TriState.Command.class).operations().get(0);
  private static final Operation<Plain.Command> PLAIN =
      ServiceContract.of("notes", Plain.Command.class).operations().get(0);

  private final JsonMessages json = new JsonMessages();

  static Stream<PayloadCodec> codecsForDifferentSchemas() {
    return Stream.of(Codecs.cbor(), Codecs.kryo());
  }

  static Stream<PayloadCodec> codecs() {
    return Stream.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{}",
        "{\"note\":null}",
        "{\"note\":\"\",\"count\":0,\"sizes\":[]}",
        "{\"note\":\"a\",\"count\":null,\"sizes\":null}",
      })
  void nullAndAbsentRemainDistinctInEveryFormat(String text) {
    TriState.Command read = json.read(TRI_STATE, text.getBytes(UTF_8), Map.of());

    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      TriState.Command decoded =
          Wire.request(codec, TRI_STATE, Wire.request(codec, TRI_STATE, read), null);
      assertThat(decoded).isEqualTo(read);
      assertThat(new String(json.writeMessage(TRI_STATE, decoded), UTF_8)).isEqualTo(text);
    }
    TriState.Change change = (TriState.Change) read;
    assertThat(change.note().isPresent()).isEqualTo(text.contains("note"));
    assertThat(change.count().map(Optional::isEmpty).orElse(false))
        .isEqualTo(text.contains("\"count\":null"));
  }

  @ParameterizedTest
  @MethodSource("codecsForDifferentSchemas")
  void nestedOptionalIsCompatibleWithPlainField(PayloadCodec codec) {
    assertThat(SchemaCompatibility.findIncompatibility(PLAIN.schema(), TRI_STATE.schema()))
        .isEmpty();
    TriState.Change nulls =
        new TriState.Change(
            Optional.of(Optional.empty()),
            Optional.of(Optional.empty()),
            Optional.of(Optional.empty()));
    Plain.Change plain = new Plain.Change(Optional.of("a"), 7, Optional.of(List.of(1)));

    assertThat(Wire.request(codec, PLAIN, Wire.request(codec, TRI_STATE, nulls), null))
        .isEqualTo(new Plain.Change(Optional.empty(), 0, Optional.empty()));
    assertThat(Wire.request(codec, TRI_STATE, Wire.request(codec, PLAIN, plain), null))
        .isEqualTo(
            new TriState.Change(
                Optional.of(Optional.of("a")),
                Optional.of(Optional.of(7)),
                Optional.of(Optional.of(List.of(1)))));
  }
}
