package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.entities.Fragile.Add;
import io.actormesh.durable.entities.Fragile.Command;
import io.actormesh.durable.entities.Fragile.Count;
import io.actormesh.durable.entities.Fragile.Counted;
import io.actormesh.durable.entities.Fragile.Point;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.util.control.ControlThrowable;

/** Throws each kind of {@link Throwable} from the application's code in a recovery. */
class RecoveryErrorsTest {

  private static final class Break extends ControlThrowable {
    private static final long serialVersionUID = 1L;
  }

  private static final List<Throwable> ERRORS =
      List.of(
          new NoClassDefFoundError("Rates"),
          new ExceptionInInitializerError(new IllegalStateException("no rates")),
          new StackOverflowError(),
          new OutOfMemoryError("Requested array size exceeds VM limit"),
          new AssertionError("negative"),
          new InterruptedException(),
          new Break());

  private static final View<Count> TOTALS =
      View.of("totals", 1, contract("consumed"), Count.class)
          .fold(
              Counted.class,
              (row, event) -> {
                Point.VIEW.pass(event.key(), event.value().number());
                return Optional.of(row.orElse(new Count(event.key(), 0)).next());
              });

  private static final Map<String, List<Integer>> CONSUMED = new ConcurrentHashMap<>();

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.services.default {
                  deadline = 30 s, instances = 1, restart { min-backoff = 10 ms, max-backoff = 20 ms }
                }
                """)
            .each((node, index) -> host(node))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  private static void host(MeshNodeBuilder node) {
    var storing = Placement.keyed("id").storing(Counted.class, Count.class);
    node.host(contract("events"), storing, id -> new Fragile.Events("events", id))
        .host(contract("state"), storing, id -> new Fragile.State("state", id))
        .host(Fragile.functions(contract("functions")), Placement.keyed("id"))
        .host(contract("wrapped"), storing, Fragile.functions(contract("wrapped"))::behavior)
        .host(contract("single"), Placement.single(), () -> new Fragile.Events("single", "single"))
        .host(contract("stateless"), () -> new Fragile.Events("stateless", "stateless"))
        .host(Fragile.functions(contract("consumed")), Placement.keyed("id"))
        .view(TOTALS)
        .consume(
            EventConsumer.fromBeginning("numbers", contract("consumed"), Counted.class),
            (event, clients) -> {
              Point.CONSUMER.pass(event.key(), event.value().number());
              CONSUMED
                  .computeIfAbsent(event.key(), any -> new CopyOnWriteArrayList<>())
                  .add(event.value().number());
              return CompletableFuture.completedFuture(Done.done());
            });
  }

  @ParameterizedTest
  @CsvSource({
    "events, EMPTY_STATE",
    "events, FOLD",
    "events, ADAPTER",
    "events, RECOVERY_COMPLETED",
    "events, EVENT_CONSTRUCTOR",
    "events, STATE_CONSTRUCTOR",
    "state, EMPTY_STATE",
    "state, RECOVERY_COMPLETED",
    "state, STATE_CONSTRUCTOR",
    "functions, EMPTY_STATE",
    "functions, FOLD",
    "functions, EVENT_CONSTRUCTOR",
    "wrapped, FOLD"
  })
  void errorFailsOnlyTheRecoveryOfItsKey(String service, Point point) {
    String key = service + "-" + point;
    int events = point == Point.STATE_CONSTRUCTOR ? Point.NUMBER : Point.NUMBER + 1;
    add(service, key, events);
    get(mesh.entities(service).passivate(key));

    for (Throwable error : ERRORS) {
      point.arm(key, error);
      awaitFailure(service, key, error.getClass().getName());
      add(service, "other", 1);
    }

    point.disarm(key);
    awaitCount(service, key, events);
  }

  @Test
  void callersOfASingletonReceiveTheError() {
    add("single", "single", 3);
    Point.FOLD.arm("single", ERRORS.get(0));
    stopActor("single");

    for (Throwable error : ERRORS) {
      Point.FOLD.arm("single", error);
      awaitFailure("single", "single", error.getClass().getName());
    }

    Point.FOLD.disarm("single");
    awaitCount("single", "single", 3);
  }

  @Test
  void statelessInstanceServesNoCallUntilItHasRecovered() {
    add("stateless", "stateless", 3);
    Point.FOLD.arm("stateless", ERRORS.get(0));
    stopActor("stateless");

    eventually().until(() -> Point.FOLD.hasThrown("stateless"));
    var client = mesh.client(contract("stateless")).withDeadline(Duration.ofMillis(200));
    assertThat(Stages.succeeds(client.<Integer>ask(to -> new Add("stateless", to)))).isFalse();

    Point.FOLD.disarm("stateless");
    awaitCount("stateless", "stateless", 3);
  }

  @Test
  void viewsAndConsumersRetryTheEvent() {
    for (Throwable error : ERRORS) {
      String key = error.getClass().getSimpleName();
      Point.VIEW.arm(key, error);
      Point.CONSUMER.arm(key, error);
      add("consumed", key, 3);
    }

    for (Throwable error : ERRORS) {
      String key = error.getClass().getSimpleName();
      for (Point point : List.of(Point.VIEW, Point.CONSUMER)) {
        eventually().until(() -> point.hasThrown(key));
        point.disarm(key);
      }
    }

    for (Throwable error : ERRORS) {
      String key = error.getClass().getSimpleName();
      eventually().until(() -> List.of(1, 2, 3).equals(CONSUMED.get(key)));
      eventually()
          .until(() -> get(mesh.view(TOTALS).get(key)).equals(Optional.of(new Count(key, 3))));
    }
  }

  private static void add(String service, String key, int events) {
    for (int i = 0; i < events; i++) {
      get(mesh.client(contract(service)).<Integer>ask(replyTo -> new Add(key, replyTo)));
    }
  }

  private static void stopActor(String service) {
    get(mesh.client(contract(service)).<Integer>ask(replyTo -> new Fragile.Stop(service, replyTo)));
  }

  /** Repeats a write, which must never succeed. A backoff still reports the previous error. */
  private static void awaitFailure(String service, String key, String text) {
    eventually()
        .until(
            () -> {
              Throwable failure = catchThrowable(() -> add(service, key, 1));
              assertThat(failure).as("the failure of a write").isNotNull();
              return failure.toString();
            },
            failure -> failure.contains(text));
  }

  private static void awaitCount(String service, String key, int expected) {
    int count =
        eventually()
            .ignoreExceptions()
            .until(
                () ->
                    get(
                        mesh.client(contract(service))
                            .<Integer>ask(replyTo -> new Fragile.Get(key, replyTo))),
                any -> true);
    assertThat(count).isEqualTo(expected);
  }

  private static ConditionFactory eventually() {
    return await().atMost(60, SECONDS).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
  }
}
