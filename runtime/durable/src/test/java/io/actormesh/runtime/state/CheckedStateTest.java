package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.state.EntityFunctions.Decided;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Position;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedStateTest {

  record Bag(List<String> items) {}

  /** A list that counts the elements which are read. */
  private final class Items extends AbstractList<String> {
    private final List<String> items;

    Items(int size) {
      items = new ArrayList<>(Collections.nCopies(size, "item"));
    }

    @Override
    public String get(int index) {
      reads++;
      return items.get(index);
    }

    @Override
    public String set(int index, String item) {
      return items.set(index, item);
    }

    @Override
    public int size() {
      return items.size();
    }
  }

  private record Function(String name) implements Handler<Bag> {
    @Override
    public Decided<Bag> decide(Bag state, Object command, Position position) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean streamsReply() {
      return false;
    }

    @Override
    public Object copyReply(Object reply) {
      return reply;
    }

    @Override
    public RuntimeException copyError(RuntimeException error) {
      return error;
    }

    @Override
    public Object toMessage(Object reply) {
      return reply;
    }

    @Override
    public Responder open(Object command) {
      throw new UnsupportedOperationException();
    }
  }

  private final List<String> findings = new ArrayList<>();
  private long reads;

  private CheckedState<Bag> state(int size, boolean checksEveryCommand) {
    StateLayouts layouts = StateLayouts.of(Bag.class, List.of());
    EntityFunctions<Bag> functions =
        new EntityFunctions<>(
            "bag",
            "bag|",
            Bag.class,
            layouts,
            1,
            new EmptyStates<>("bag", layouts, key -> new Bag(new ArrayList<>())),
            (bag, event) -> bag,
            command -> null,
            new AtomicBoolean());
    return new CheckedState<>(
        functions, new Bag(new Items(size)), checksEveryCommand, findings::add);
  }

  private static void run(CheckedState<Bag> state, boolean writes, Consumer<Bag> decision) {
    var unused =
        state.run(
            new Function(writes ? "Write" : "Read"),
            bag -> {
              decision.accept(bag);
              return new Decided<>(writes ? List.of("event") : List.of(), next -> "reply", null);
            },
            events -> List.<Supplier<Object>>of(() -> "event"),
            () -> false,
            null);
  }

  private static void modifyLast(Bag bag) {
    bag.items().set(bag.items().size() - 1, "modified");
  }

  private static void repeat(CheckedState<Bag> state, boolean writes, int times) {
    for (int i = 0; i < times; i++) {
      run(state, writes, bag -> {});
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000, 100_000})
  void costOfACommandDoesNotGrowWithALargeState(int size) {
    CheckedState<Bag> state = state(size, false);
    repeat(state, false, 10);
    repeat(state, true, 10);

    reads = 0;
    repeat(state, false, 20_000);
    assertThat(reads / 20_000).as("elements per read").isLessThan(30);

    reads = 0;
    repeat(state, true, 20_000);
    assertThat(reads / 20_000).as("elements per write").isLessThan(120);
  }

  @Test
  void everyCommandChecksASmallStateAndAnyStateInATest() {
    for (CheckedState<Bag> state : List.of(state(250, false), state(10_000, true))) {
      repeat(state, false, 20);

      assertThatThrownBy(() -> run(state, false, CheckedStateTest::modifyLast))
          .hasMessageContaining("decision for Read of service bag has modified the state");
      assertThat(state.isOutdated()).isTrue();
    }
    assertThat(findings).isEmpty();
  }

  @Test
  void functionThatHasModifiedALargeStateIsAlwaysChecked() {
    CheckedState<Bag> state = state(10_000, false);
    for (int i = 0; i < 20; i++) {
      assertThatThrownBy(() -> run(state, false, CheckedStateTest::modifyLast))
          .hasMessageContaining("Read");
      state.onRecovered(new Bag(new Items(10_000)), true);
    }
  }

  @Test
  void missedModificationOfAReadIsFoundByALaterRead() {
    CheckedState<Bag> state = state(10_000, false);
    repeat(state, false, 10);
    run(state, false, CheckedStateTest::modifyLast);

    assertThat(state.isVerified()).isFalse();
    assertThatThrownBy(() -> repeat(state, false, 1_000)).hasMessageContaining("an earlier read");
    assertThat(findings).hasSize(1);
  }

  @Test
  void missedModificationOfAWriteIsFoundBeforeASnapshot() {
    CheckedState<Bag> state = state(10_000, false);
    repeat(state, true, 10);
    run(state, true, CheckedStateTest::modifyLast);
    repeat(state, true, 2_000);
    assertThat(state.isVerified()).isFalse();

    state.requestProof();
    state.onRecovered(new Bag(new Items(10_000)), true);

    assertThat(findings).containsExactly("Bag.items[9999] has another value");
    assertThat(state.state().items()).doesNotContain("modified");
    assertThat(state.isVerified()).isTrue();
  }
}
