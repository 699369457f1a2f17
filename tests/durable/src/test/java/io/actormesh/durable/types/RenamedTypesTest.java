package io.actormesh.durable.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.testkit.StoredSchema;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link FormerName} and {@link StoredSchema} with three releases of one event type. */
// The simulated releases deliberately use the same type names.
@SuppressWarnings("SameNameButDifferent")
class RenamedTypesTest {

  interface First {
    sealed interface Event {}

    enum Channel {
      WEB
    }

    record Paid(long amount, Channel channel) implements Event {}
  }

  interface Careless {
    sealed interface Event {}

    enum Channel {
      WEB
    }

    record Paid(long cents, Channel channel) implements Event {}
  }

  interface Careful {
    @FormerName("Event")
    sealed interface Booking {}

    enum Channel {
      @FormerName("WEB")
      ONLINE
    }

    @FormerName("Paid")
    record Deposited(@FormerName("amount") long cents, Channel channel) implements Booking {}
  }

  private static StateSerializer serializer(Class<?> type) {
    return new StateSerializer(StoredType.of("account", List.of(type)));
  }

  @Test
  void valuesAreReadUnderTheirFormerNames() throws Exception {
    First.Paid paid = new First.Paid(100, First.Channel.WEB);
    StateSerializer first = serializer(First.Event.class);

    assertThat(
            serializer(Careful.Booking.class)
                .fromBinary(first.toBinary(paid), first.manifest(paid)))
        .isEqualTo(new Careful.Deposited(100, Careful.Channel.ONLINE));
  }

  @Test
  void storedSchemaDetectsRenameWithoutFormerName(@TempDir Path folder) throws Exception {
    Path released = folder.resolve("account.stored");
    StoredSchema.of("account", First.Event.class).writeTo(released);

    StoredSchema.of("account", Careful.Booking.class).assertCanRead(released);
    assertThatThrownBy(
            () -> StoredSchema.of("account", Careless.Event.class).assertCanRead(released))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("amount", "@FormerName");
  }
}
