package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.Garage.Answer;
import io.actormesh.runtime.codec.Garage.Command;
import io.actormesh.runtime.codec.Garage.Full;
import io.actormesh.runtime.codec.Garage.Gate;
import io.actormesh.runtime.codec.Garage.Granted;
import io.actormesh.runtime.codec.Garage.Occupancy;
import io.actormesh.runtime.codec.Garage.Park;
import io.actormesh.runtime.codec.Garage.Sweep;
import io.actormesh.runtime.codec.Garage.Ticket;
import io.actormesh.runtime.codec.Garage.Truck;
import io.actormesh.runtime.codec.Garage.Vehicle;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonSamples;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.StoredType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that plain classes, open interfaces and enums are carried like records. */
class PlainClassesTest {

  private static final Operation<Command> PARK = Garage.CONTRACT.operation("park").orElseThrow();

  @SuppressWarnings("unchecked") // No message is sent to the placeholder.
  private static final ActorRef<Answer<Ticket>> REPLY_TO =
      (ActorRef<Answer<Ticket>>) PlaceholderRef.INSTANCE;

  static List<PayloadCodec> codecs() {
    return List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact());
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void messagesSurviveRoundTrip(PayloadCodec codec) {
    for (Vehicle vehicle : List.of(new Vehicle("A-1"), Truck.of("B-2", 3))) {
      Park park = new Park(REPLY_TO, List.of("wash"), vehicle);

      Park decoded = (Park) roundTrip(codec, park);

      assertThat(decoded.getVehicle())
          .hasSameClassAs(vehicle)
          .usingRecursiveComparison()
          .isEqualTo(vehicle);
      assertThat(decoded.getExtras()).containsExactly("wash");
      assertThat(decoded.replyTo).isSameAs(REPLY_TO);
    }
    assertThat(ContractSelfCheck.check(Garage.CONTRACT, codec)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void singletonsKeepTheirIdentity(PayloadCodec codec) {
    for (Command singleton : List.of(Gate.OPEN, Gate.SHUT, Sweep.INSTANCE)) {
      assertThat(roundTrip(codec, singleton)).isSameAs(singleton);
    }
    assertThat(Wire.reply(codec, PARK, Wire.reply(codec, PARK, Full.INSTANCE)))
        .isSameAs(Full.INSTANCE);
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void beanFieldsReplaceInitialValuesExceptTransientOnes(PayloadCodec codec) {
    Ticket ticket = new Ticket();
    ticket.setLevel(0);
    ticket.setNotes(List.of());
    ticket.printed = "yes";

    Ticket decoded =
        (Ticket)
            ((Granted<?>) Wire.reply(codec, PARK, Wire.reply(codec, PARK, new Granted<>(ticket))))
                .value;

    assertThat(decoded.getLevel()).isZero();
    assertThat(decoded.getNotes()).isEmpty();
    assertThat(decoded.printed).isEqualTo("no");
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void rejectsUnknownSubclassInsteadOfTruncatingIt(PayloadCodec codec) {
    assertThatThrownBy(
            () ->
                Wire.request(
                    codec,
                    PARK,
                    new Park(
                        REPLY_TO,
                        List.of(),
                        new Vehicle("C-3") {
                          @Override
                          public String toString() {
                            return "rental";
                          }
                        })))
        .isInstanceOf(CodecException.class)
        .hasMessageContainingAll("vehicle", "including(");
    assertThatThrownBy(
            () ->
                Wire.reply(
                    codec,
                    PARK,
                    new Granted<Ticket>(
                        new Ticket() {
                          @Override
                          public int getLevel() {
                            return 9;
                          }
                        })))
        .isInstanceOf(CodecException.class)
        .hasMessageContainingAll("Ticket", "including(");
  }

  @Test
  void emptyAnonymousSubclassIsWrittenToJsonAsItsSuperclass() {
    JsonMessages json = new JsonMessages();

    assertThat(json.writeReply(PARK, new Granted<Ticket>(new Ticket() {})))
        .isEqualTo(json.writeReply(PARK, new Granted<Ticket>(new Ticket())));
  }

  record TruckRecord(String plate, int axles, Optional<String> color) {}

  @Test
  void classAndRecordWithSameFieldsReadEachOthersData() {
    StoredCodec asClass = stored(Truck.class);
    StoredCodec asRecord = stored(TruckRecord.class);

    assertThat(asRecord.decode(asClass.encode(Truck.of("B-2", 3))))
        .isEqualTo(new TruckRecord("B-2", 3, Optional.empty()));
    assertThat(asClass.decode(asRecord.encode(new TruckRecord("B-2", 3, Optional.empty()))))
        .usingRecursiveComparison()
        .isEqualTo(Truck.of("B-2", 3));
  }

  record OldOccupancy(Map<String, Integer> cars) {}

  @Test
  void storesMutableInnerClassAndReadsFormerFieldName() {
    StoredCodec codec = stored(Occupancy.class);

    Occupancy decoded =
        (Occupancy) codec.decode(codec.encode(new Garage().new Occupancy().park("A-1", 1)));
    Occupancy old =
        (Occupancy)
            codec.decode(stored(OldOccupancy.class).encode(new OldOccupancy(Map.of("C-3", 3))));

    assertThat(decoded.park("B-2", 2).snapshot()).isEqualTo(Map.of("A-1", 1, "B-2", 2));
    assertThat(old.snapshot()).isEqualTo(Map.of("C-3", 3));
  }

  @Test
  void constructorThatRejectsNullReplyReferenceWorksInJsonAndStorage() {
    byte[] json =
        "{\"vehicle\":{\"truck\":{\"plate\":\"B-2\",\"axles\":3}}}"
            .getBytes(StandardCharsets.UTF_8);
    StoredCodec reminder = new StoredCodec(PARK.message());

    Park park = (Park) new JsonMessages().read(PARK, json, Map.of());

    assertThat(park.getVehicle()).isInstanceOf(Truck.class);
    assertThat(reminder.decode(reminder.encode(park))).isInstanceOf(Park.class);
    assertThat(new JsonSamples().message(PARK)).isPresent();
  }

  private static StoredCodec stored(Class<?> type) {
    return new StoredCodec(StoredType.of("garage", List.of(type)).get(0).shape());
  }

  private static Command roundTrip(PayloadCodec codec, Command message) {
    Operation<Command> operation = Garage.CONTRACT.operationOf(message);
    return Wire.request(
        codec, operation, Wire.request(codec, operation, message), operation.replyTo(message));
  }
}
