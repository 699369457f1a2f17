package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Counter;
import io.actormesh.fixtures.Counter.Count;
import io.actormesh.fixtures.Counter.Increment;
import io.actormesh.fixtures.Counter.Stop;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.EntityEvent;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Tests of {@code DurableStateBehavior} that must pass on every supported database. */
abstract class DurableStateContract {

  abstract MeshCluster mesh();

  abstract void execute(String sql) throws SQLException;

  static MeshCluster start(String settings) {
    return MeshCluster.builder()
        .nodes(1)
        .config(settings + "\nactormesh.services.counter.deadline = 20 s")
        .each(
            (node, index) ->
                node.host(
                    Counter.CONTRACT, Placement.keyed("name").storing(Count.class), Counter::new))
        .start();
  }

  int call(String name, BiFunction<String, ActorRef<Count>, Counter.Command> message)
      throws Exception {
    return mesh()
        .client(Counter.CONTRACT)
        .<Count>ask(replyTo -> message.apply(name, replyTo))
        .get(25, SECONDS)
        .value();
  }

  /**
   * Increments a counter and retries until the call succeeds, because calls are rejected for a
   * short time after a failure.
   */
  int incrementWithRetry(String name) {
    return await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> call(name, Increment::new), any -> true);
  }

  private int increment(String name) {
    return Stages.get(
            mesh()
                .client(Counter.CONTRACT)
                .<Counter.Count>ask(replyTo -> new Counter.Increment(name, replyTo)))
        .value();
  }

  @Test
  void deletedStateIsNotRecovered() {
    assertThat(increment("deleted")).isOne();

    Stages.get(mesh().client(Counter.CONTRACT).tell(new Counter.Delete("deleted")));
    Stages.get(mesh().entities("counter").passivate("deleted"));

    assertThat(increment("deleted")).isOne();
  }

  @Test
  void stateCanBeListedReadAndErased() {
    Entities counters = mesh().entities("counter");
    assertThat(increment("managed")).isOne();

    assertThat(Stages.get(counters.keys("", 100))).contains("managed");
    assertThat(Stages.get(counters.events("managed", 1, 9)))
        .map(EntityEvent::json)
        .containsExactly("{\"value\":1}");
    assertThat(Stages.get(counters.erase("managed"))).isOne();
    assertThat(increment("managed")).isOne();
  }

  @Test
  void restartedEntityRecoversItsState() throws Exception {
    call("kept", Increment::new);
    call("kept", Increment::new);
    call("kept", Stop::new);
    assertThat(call("kept", Increment::new)).isEqualTo(3);
  }

  @Test
  void unreadableStateFailsCallsWithReasonAndIsNotOverwritten() throws Exception {
    call("unreadable", Increment::new);
    call("unreadable", Stop::new);
    update("unreadable", "state_serial_manifest = '2/counter/count'");

    assertThatThrownBy(() -> call("unreadable", Increment::new))
        .hasMessageContainingAll("MESH-STATE-UNAVAILABLE", "2/counter/count");
    assertThat(call("readable", Increment::new)).isEqualTo(1);

    update("unreadable", "state_serial_manifest = '1/counter/count'");
    assertThat(incrementWithRetry("unreadable")).isEqualTo(2);
  }

  @Test
  void writeWithStaleRevisionIsRejected() throws Exception {
    call("fenced", Increment::new);
    update("fenced", "revision = 2");

    assertThatThrownBy(() -> call("fenced", Increment::new))
        .hasMessageContaining("MESH-STATE-UNAVAILABLE");
    assertThat(incrementWithRetry("fenced")).isEqualTo(2);
  }

  private void update(String name, String change) throws SQLException {
    execute(
        "update durable_state set " + change + " where persistence_id = 'counter|" + name + "'");
  }
}
