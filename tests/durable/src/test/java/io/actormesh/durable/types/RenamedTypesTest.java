package io.actormesh.durable.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.test.CapturedLogs;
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

  /** The release before the interface. */
  interface Single {
    record Paid(long amount, First.Channel channel) {}
  }

  /** The release that prepares the renames of {@link Careful}. */
  interface Prepared {
    @FormerName("Booking")
    sealed interface Event {}

    enum Channel {
      @FormerName("ONLINE")
      WEB
    }

    @FormerName("Deposited")
    record Paid(long amount, Channel channel) implements Event {}
  }

  private static StateSerializer serializer(Class<?>... types) {
    return new StateSerializer(StoredType.of("account", List.of(types)));
  }

  private static Object transfer(Object value, StateSerializer writer, StateSerializer reader)
      throws Exception {
    return reader.fromBinary(writer.toBinary(value), writer.manifest(value));
  }

  @Test
  void renameInTwoDeploymentsCanBeRolledBack() throws Exception {
    Prepared.Paid paid = new Prepared.Paid(1, Prepared.Channel.WEB);
    Careful.Deposited deposited = new Careful.Deposited(1, Careful.Channel.ONLINE);
    StateSerializer prepared = serializer(Prepared.Event.class);
    StateSerializer renamed = serializer(Careful.Booking.class);

    assertThat(transfer(paid, prepared, serializer(First.Event.class)))
        .isEqualTo(new First.Paid(1, First.Channel.WEB));
    assertThat(transfer(paid, prepared, renamed)).isEqualTo(deposited);
    assertThat(transfer(deposited, renamed, prepared)).isEqualTo(paid);
  }

  @Test
  void recordThatIsListedBesideItsInterfaceKeepsItsStoredName() throws Exception {
    Single.Paid single = new Single.Paid(1, First.Channel.WEB);
    First.Paid subtype = new First.Paid(1, First.Channel.WEB);
    StateSerializer before = serializer(Single.Paid.class);
    StateSerializer after = serializer(First.Event.class, First.Paid.class);

    assertThat(transfer(single, before, after)).isEqualTo(subtype);
    assertThat(transfer(subtype, after, before)).isEqualTo(single);
  }

  @Test
  void recordThatIsNotListedBesideItsInterfaceIsReadAndReported(@TempDir Path folder)
      throws Exception {
    try (CapturedLogs log = CapturedLogs.of(StateSerializer.class).start()) {
      assertThat(
              transfer(
                  new Single.Paid(1, First.Channel.WEB),
                  serializer(Single.Paid.class),
                  serializer(First.Event.class)))
          .isEqualTo(new First.Paid(1, First.Channel.WEB));
      log.awaitMessage("rollback", "Add Paid.class");
    }

    Path released = folder.resolve("account.stored");
    StoredSchema.of("account", Single.Paid.class).writeTo(released);
    StoredSchema.of("account", First.Event.class, First.Paid.class).assertCanRead(released);
    assertThatThrownBy(() -> StoredSchema.of("account", First.Event.class).assertCanRead(released))
        .hasMessageContaining("Keep listing a record");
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
