package io.actormesh.runtime.codec.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.Wire;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how an old node reports enum constants and subtypes that a newer version has added. */
@SuppressWarnings("SameNameButDifferent") // The old and new message types have the same names.
class UnknownNamesTest {
  interface Old {
    sealed interface Command {}

    record Track(State state, ActorRef<Parcel> replyTo) implements Command {}

    record Parcel(List<State> states, Map<State, Integer> days, List<Event> events) {}

    enum State {
      SENT,
      DELIVERED
    }

    sealed interface Event {}

    record Scanned(int at) implements Event {}
  }

  interface New {
    sealed interface Command {}

    record Track(State state, ActorRef<Parcel> replyTo) implements Command {}

    record Parcel(List<State> states, Map<State, Integer> days, List<Event> events) {}

    enum State {
      SENT,
      HELD_BY_CUSTOMS,
      DELIVERED
    }

    sealed interface Event {}

    record Scanned(int at) implements Event {}

    record LeftWithNeighbour(String name) implements Event {}
  }

  private static final Operation<Old.Command> OLD =
      ServiceContract.of("parcels", Old.Command.class).operations().get(0);
  private static final Operation<New.Command> NEW =
      ServiceContract.of("parcels", New.Command.class).operations().get(0);

  static Stream<PayloadCodec> codecs() {
    return Stream.of(Codecs.cbor(), Codecs.kryo());
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void errorNamesUnknownEnumConstant(PayloadCodec codec) {
    List<New.State> states = List.of(New.State.SENT, New.State.HELD_BY_CUSTOMS);
    byte[] inList = Wire.reply(codec, NEW, new New.Parcel(states, Map.of(), List.of()));
    byte[] asKey =
        Wire.reply(
            codec, NEW, new New.Parcel(List.of(), Map.of(New.State.HELD_BY_CUSTOMS, 2), List.of()));

    String expectedProblem = "expected one of [SENT, DELIVERED], found 'HELD_BY_CUSTOMS'";
    assertThatThrownBy(() -> Wire.reply(codec, OLD, inList))
        .hasMessage("states[1]: " + expectedProblem);
    assertThatThrownBy(() -> Wire.reply(codec, OLD, asKey)).message().endsWith(expectedProblem);
  }

  @Test
  void errorIdentifiesUnknownSubtype() {
    New.Parcel parcel =
        new New.Parcel(
            List.of(), Map.of(), List.of(new New.Scanned(1), new New.LeftWithNeighbour("Ann")));

    assertThatThrownBy(() -> Wire.reply(Codecs.cbor(), OLD, Wire.reply(Codecs.cbor(), NEW, parcel)))
        .hasMessageStartingWith("events[1]: ")
        .hasMessageContainingAll("scanned", "found 'left-with-neighbour'");
    // Kryo sends a numeric type ID instead of the name.
    assertThatThrownBy(() -> Wire.reply(Codecs.kryo(), OLD, Wire.reply(Codecs.kryo(), NEW, parcel)))
        .message()
        .matches("events\\[1\\]: expected one of scanned, .*unknown record type ID [0-9a-f]{1,8}");
  }

  @Test
  void untrustedNameIsTruncatedAndEscaped() {
    String evil = "X', found 'Y\n\u202e\u0085\\" + "z".repeat(5000);

    assertThatThrownBy(() -> new JsonMessages().read(OLD, new byte[0], Map.of("state", evil)))
        .hasMessage(
            "$.state: expected one of [SENT, DELIVERED], found"
                + " 'X\\', found \\'Y\\u000a\\u202e\\u0085\\\\"
                + "z".repeat(48)
                + "…'");
    assertThat(FieldProblem.quote("a".repeat(63) + "😀")).isEqualTo("'" + "a".repeat(63) + "😀'");
    assertThat(FieldProblem.quote("\ud83d")).isEqualTo("'\\ud83d'");
  }

  @Test
  void longListOfConstantsIsTruncated() {
    assertThat(Expected.names(List.of(Locale.getISOCountries())))
        .matches("([A-Z]{2}, ){19}[A-Z]{2} and [0-9]+ more");
  }
}
