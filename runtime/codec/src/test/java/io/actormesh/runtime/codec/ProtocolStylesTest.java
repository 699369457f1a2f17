package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests protocols in the styles of Lombok, Jackson and Scala. */
class ProtocolStylesTest {

  interface Command {}

  abstract static class Ask<R> implements Command {
    @Nullable ActorRef<R> replyTo;
  }

  static final class Hello extends Ask<StatusReply<String>> {}

  record Ping(ActorRef<Command> replyTo) implements Command {}

  @SuppressWarnings("unused")
  private record Listed(Receptionist.Listing listing) implements Command {}

  static final class Inc$ implements Command {}

  /** The code that Lombok generates for a field with a default. */
  static final class Search implements Command {
    final int size;

    Search(int size) {
      this.size = size;
    }

    static int $default$size() {
      return 20;
    }
  }

  @JsonDeserialize(builder = Built.Builder.class)
  static final class Built implements Command {
    final String name;

    Built(Builder builder) {
      name = builder.name;
    }

    static final class Builder {
      String name = "";

      Builder withName(String value) {
        name = value;
        return this;
      }

      Built build() {
        return new Built(this);
      }
    }
  }

  static final class Note implements Command {
    final Optional<String> note;
    final Collection<String> tags;

    @JsonCreator
    Note(@Nullable String note, Set<String> tags) {
      this.note = Optional.ofNullable(note);
      this.tags = tags;
    }
  }

  static final class Temperature {
    final double celsius;

    Temperature(double kelvin) {
      celsius = kelvin - 273.15;
    }
  }

  @JsonSubTypes(@JsonSubTypes.Type(ListedSubtype.class))
  interface Annotated {}

  private final ServiceContract<Command> contract = ServiceContract.of("styles", Command.class);

  private Command send(String name, String json) {
    Operation<Command> operation = contract.operation(name).orElseThrow();
    Command message = new JsonMessages().read(operation, json.getBytes(UTF_8), Map.of());
    return Wire.request(
        Codecs.kryo(), operation, Wire.request(Codecs.kryo(), operation, message), null);
  }

  @Test
  void replyTypeCanBeInherited() {
    assertThat(contract.operation("hello").orElseThrow().schema())
        .isEqualTo("hello status #0{} string");
  }

  @Test
  void replyOmitsPrivateMessagesThatCannotBeCarried() {
    assertThat(contract.operation("ping").orElseThrow().schema())
        .contains("note=")
        .doesNotContain("listed");
  }

  @Test
  void scalaObjectIsNamedWithoutItsSuffix() {
    assertThat(contract.operationOf(new Inc$()).name()).isEqualTo("inc");
  }

  @Test
  void builderDefaultAppliesOnlyToAnOmittedField() {
    assertThat(((Search) send("search", "{}")).size).isEqualTo(20);
    assertThat(((Search) send("search", "{\"size\":0}")).size).isZero();
  }

  @Test
  void builderCreatesAClassWithoutAMatchingConstructor() {
    assertThat(((Built) send("built", "{\"name\":\"a\"}")).name).isEqualTo("a");
  }

  @Test
  void creatorCanTakeASubtypeOrTheContentOfAnOptional() {
    Note note = (Note) send("note", "{\"note\":\"a\",\"tags\":[\"b\"]}");
    assertThat(note.note).contains("a");
    assertThat(note.tags).isInstanceOf(Set.class).containsExactly("b");
    assertThat(((Note) send("note", "{}")).note).isEmpty();
  }

  @Test
  void errorNamesTheParameterWithoutAField() {
    assertThatThrownBy(() -> StoredType.of("styles", List.of(Temperature.class)))
        .hasMessageContaining("[double kelvin]")
        .hasMessageNotContaining("-parameters");
  }

  @Test
  void recordWithOneScalarIsAMapKey() {
    record Seat(int number) {}
    record Show(Map<Seat, String> seats) {}
    var codec = new StoredCodec(StoredType.of("styles", List.of(Show.class)).get(0).shape());
    Show show = new Show(Map.of(new Seat(1), "free"));
    assertThat(codec.decode(codec.encode(show))).isEqualTo(show);
  }

  @Test
  void listedClassContributesItsNestedMessages() {
    assertThat(
            ServiceContract.builder("styles", Command.class)
                .including(ListedSubtype.class)
                .build()
                .operation("nested"))
        .isPresent();
  }

  @Test
  void annotationListsSubtypes() {
    assertThat(ServiceContract.of("styles", Annotated.class).operation("listed-subtype"))
        .isPresent();
  }
}

record ListedSubtype() implements ProtocolStylesTest.Annotated {
  record Nested() implements ProtocolStylesTest.Command {}
}
