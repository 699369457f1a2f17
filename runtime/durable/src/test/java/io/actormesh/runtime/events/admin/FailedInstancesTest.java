package io.actormesh.runtime.events.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.DisabledClients;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ScopedStages;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.runtime.workflow.LaneProtocol.ContinueRetry;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

/** Tests a bulk retry of instances that take 1 ms each, and fail again immediately. */
class FailedInstancesTest {
  interface Client extends ServiceClient<Command> {}

  interface Scheduler extends Reminders<Command> {}

  private static final int COUNT = 5_000;

  private final TreeMap<Long, FailedIndex.Row> rows = new TreeMap<>();
  private final Map<String, Long> ordinals = new HashMap<>();
  private final Map<String, Integer> retries = new HashMap<>();
  private final Set<String> unreachable = new HashSet<>();
  private final TreeMap<String, ContinueRetry> reminders = new TreeMap<>();
  private final FailedInstances failed;
  private Instant now = Instant.EPOCH;
  private long lastOrdinal;

  FailedInstancesTest() {
    IntStream.range(0, COUNT).forEach(i -> fail("i-" + i));
    WorkflowIndex workflows = stub(WorkflowIndex.class, (proxy, method, args) -> new Index());
    ConsumerStore store =
        stub(
            ConsumerStore.class,
            (proxy, method, args) -> method.getName().equals("paused") ? Set.of() : workflows);
    var consumer =
        new RegisteredConsumer(
            1,
            "hooks.workflow-steps",
            new EventSource("hooks", "hooks|", 1),
            RegisteredConsumer.Phase.ACTIVE,
            now,
            0,
            Optional.empty());
    failed =
        new FailedInstances(
            "hooks",
            stub(
                Consumers.class,
                (proxy, method, args) ->
                    method.getName().equals("lanes")
                        ? LaneSettings.NONE
                        : completedFuture(
                            BiFunction.class
                                .getMethod("apply", Object.class, Object.class)
                                .invoke(args[1], store, consumer))),
            () ->
                stub(
                    Client.class,
                    (proxy, method, args) ->
                        method.getName().equals("ask")
                            ? retry((String) args[1], (Long) args[2])
                            : proxy),
            () ->
                stub(
                    Scheduler.class,
                    (proxy, method, args) ->
                        remind(
                            (String) args[0],
                            (ContinueRetry)
                                Function.class
                                    .getMethod("apply", Object.class)
                                    .invoke(args[2], new Object[1]))),
            () -> now);
  }

  @Test
  void requestRepliesAfterOneSliceAndRemindersRetryTheRestOnce() {
    assertThat(request()).isEqualTo(COUNT);
    assertThat(retries.size()).isBetween(1, COUNT / 2);

    deliverReminders();

    assertEachRetriedOnce();
  }

  @Test
  void repeatedRequestJoinsTheRunningRetry() {
    long first = request();

    assertThat(request()).isEqualTo(first - retries.size());

    deliverReminders();
    assertEachRetriedOnce();
    assertThat(request()).isEqualTo(COUNT);
  }

  @Test
  void reminderThatIsDeliveredTwiceRetriesNothingTwice() {
    assertThat(request()).isPositive();
    ContinueRetry reminder = reminders.firstEntry().getValue();
    deliverReminders();

    failed.proceed(reminder).toCompletableFuture().join();

    deliverReminders();
    assertEachRetriedOnce();
  }

  @Test
  void unreachableInstanceDelaysNoOtherAndIsRetriedLater() {
    unreachable.addAll(List.of("i-0", "i-1"));
    assertThat(request()).isPositive();
    while (retries.size() < COUNT - 2) {
      deliverReminder();
    }

    unreachable.remove("i-0");
    deliverReminders();

    assertThat(retries).hasSize(COUNT - 1).containsEntry("i-0", 1);
  }

  private void assertEachRetriedOnce() {
    assertThat(retries).hasSize(COUNT);
    assertThat(retries.values()).containsOnly(1);
  }

  private long request() {
    return failed
        .serve(LaneRequest.of(Action.RETRY_FAILED, "a"))
        .toCompletableFuture()
        .join()
        .count();
  }

  private void deliverReminders() {
    while (!reminders.isEmpty()) {
      deliverReminder();
    }
  }

  private void deliverReminder() {
    failed.proceed(reminders.pollFirstEntry().getValue()).toCompletableFuture().join();
  }

  private CompletionStage<Done> remind(String name, ContinueRetry message) {
    reminders.put(name, message);
    return completedFuture(Done.done());
  }

  private MeshFuture<String> retry(String id, long turn) {
    now = now.plusMillis(1);
    if (unreachable.contains(id)) {
      return DisabledClients.failedCall();
    }
    if (Objects.equals(ordinals.get(id), turn)) {
      retries.merge(id, 1, Integer::sum);
      rows.remove(turn);
      fail(id);
    }
    return (MeshFuture<String>) ScopedStages.of(completedFuture(id));
  }

  /** Adds a failure whose turn is its ordinal. */
  private void fail(String id) {
    long ordinal = ++lastOrdinal;
    var instance = new FailedInstance(id, "a", "post", 1, "down", now);
    ordinals.put(id, ordinal);
    rows.put(ordinal, new FailedIndex.Row(ordinal, new FailedIndex.Failure(instance, ordinal)));
  }

  private final class Index implements FailedIndex {
    @Override
    public List<Row> page(String workflow, String lane, long after, long upTo, int limit) {
      return rows.subMap(after, false, upTo, true).values().stream().limit(limit).toList();
    }

    @Override
    public long lastOrdinal(String workflow, String lane) {
      return rows.lastKey();
    }

    @Override
    public Extent extent(String workflow, String lane, long upTo) {
      var covered = rows.headMap(upTo, true);
      return new Extent(covered.size(), covered.isEmpty() ? 0 : covered.lastKey());
    }

    @Override
    public long retrying(String workflow, String lane) {
      return 0;
    }

    @Override
    public List<String> retryingLanes(String workflow, String after, int limit) {
      return List.of();
    }

    @Override
    public Map<String, Long> countsByLane(String workflow, String after, int limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> reminders(String workflow, String key) {
      return List.copyOf(reminders.keySet());
    }
  }

  private static <T> T stub(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
