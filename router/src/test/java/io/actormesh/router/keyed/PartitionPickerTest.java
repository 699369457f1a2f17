package io.actormesh.router.keyed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.Endpoint;
import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.TestEndpoints;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import net.jqwik.api.Example;
import org.jspecify.annotations.Nullable;

class PartitionPickerTest {

  private final Endpoint first = owner(0, EndpointState.READY, 0, 32);
  private final Endpoint second = owner(1, EndpointState.SERVING, 32, 60);
  private final PartitionPicker picker = picker(first, second);

  private static PartitionPicker picker(Endpoint... endpoints) {
    return requireNonNull(PartitionPicker.of(new EndpointSet(1, List.of(endpoints))));
  }

  private static Endpoint owner(int number, EndpointState state, int from, int to) {
    BitSet held = new BitSet();
    held.set(from, to);
    Map<String, String> labels =
        Map.of(HeldPartitions.LABEL, new HeldPartitions("id", 64, held, false).toLabelValue());
    return TestEndpoints.endpoint(number, "", 1)
        .with(new EndpointInfo("n/" + number, state, "", false, "", "", labels, 1));
  }

  @Example
  void routesKeyToPartitionOwnerEvenWhileItDrains() {
    for (int key = 0; key < 500; key++) {
      int partition = HeldPartitions.partitionOf("k" + key, 64);
      RoutedCall call = call("k" + key, endpoint -> false);
      Endpoint expected = partition < 32 ? first : second;
      assertThat(picker.pick(call)).isEqualTo(partition < 60 ? expected.picked() : picked(null));
      assertThat(picker.canReach(expected, call)).isEqualTo(partition < 60);
    }
  }

  private static java.util.Optional<Endpoint> picked(@Nullable Endpoint endpoint) {
    return java.util.Optional.ofNullable(endpoint);
  }

  @Example
  void callRejectedByOwnerHasNoEndpointUntilNewOwnerAppears() {
    String key = key(0, 32);
    assertThat(picker.pick(call(key, first::equals))).isEmpty();
    // While a partition moves, both the old and the new owner may advertise it.
    Endpoint next = owner(2, EndpointState.READY, 0, 64);
    assertThat(picker(first, second, next).pick(call(key, first::equals))).isEqualTo(next.picked());
  }

  private static String key(int from, int to) {
    int i = 0;
    while (HeldPartitions.partitionOf("k" + i, 64) < from
        || HeldPartitions.partitionOf("k" + i, 64) >= to) {
      i++;
    }
    return "k" + i;
  }

  @Example
  void callWithInvalidKeyIsNotRoutedAndFailsValidation() {
    for (Object invalidKey : new Object[] {"", "x".repeat(201)}) {
      RoutedCall call = call(invalidKey, endpoint -> false);
      assertThat(picker.pick(call)).isEmpty();
      assertThat(picker.validateKey(call)).isPresent();
    }
    assertThat(picker.validateKey(call(null, endpoint -> false)).orElseThrow())
        .startsWith("id is missing");
    assertThat(picker.validateKey(call(42L, endpoint -> false))).isEmpty();
  }

  @Example
  void routesToIncomingOwnerOnlyAfterCurrentOwnerRejectsCall() {
    String key = key(0, 32);
    Map<String, String> labels =
        Map.of(HeldPartitions.LABEL, "id;64;", MovingPartitions.LABEL, ";0-31,4000");
    Endpoint next =
        TestEndpoints.endpoint(2, "", 1)
            .with(new EndpointInfo("n/2", EndpointState.READY, "", false, "", "", labels, 1));
    PartitionPicker moving = picker(next, first, second);

    assertThat(moving.pick(call(key, endpoint -> false))).isEqualTo(first.picked());
    assertThat(moving.pick(call(key, first::equals))).isEqualTo(next.picked());
    assertThat(moving.pick(call(key(32, 60), second::equals))).isEmpty();
  }

  @Example
  void callerThatReadsKeysOnlyFromMessagesGetsClearErrorForServiceWithoutKeyField() {
    String label =
        new HeldPartitions(HeldPartitions.NO_FIELD, 64, new BitSet(), false).toLabelValue();
    String field = HeldPartitions.parse(label).orElseThrow().field();

    assertThat(HeldPartitions.validateKey(field, null).orElseThrow())
        .startsWith("forKey() is missing");
  }

  @Example
  void noPickerIsCreatedForEndpointsWithoutPartitionLabel() {
    assertThat(PartitionPicker.of(new EndpointSet(1, TestEndpoints.ready(3)))).isNull();
  }

  private static RoutedCall call(@Nullable Object key, Predicate<Endpoint> tried) {
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return 0;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return tried.test(endpoint);
      }

      @Override
      public long key() {
        return 0;
      }

      @Override
      public @Nullable Object argument(String path) {
        return path.equals("id") ? key : null;
      }
    };
  }
}
