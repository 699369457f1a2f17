package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a reply that contains an enum constant unknown to the caller. Node 0 hosts the new contract
 * version, and node 1 calls it with the old version.
 */
@SharesMesh
@SuppressWarnings("SameNameButDifferent") // Both contract versions use the same type names.
@Tag("extended")
class NewConstantTest {
  interface Old {
    ServiceContract<Command> CONTRACT = ServiceContract.of("orders", Command.class);

    sealed interface Command {}

    record Look(ActorRef<Order> replyTo) implements Command {}

    record Order(State state) {}

    enum State {
      OPEN,
      SENT
    }
  }

  interface New {
    ServiceContract<Command> CONTRACT = ServiceContract.of("orders", Command.class);

    sealed interface Command {}

    record Look(ActorRef<Order> replyTo) implements Command {}

    record Order(State state) {}

    enum State {
      OPEN,
      SENT,
      REFUNDED
    }
  }

  @BeforeAll
  static void host() throws Exception {
    SharedMesh.host(New.CONTRACT, NewConstantTest::refunded, "");
  }

  private static Behavior<New.Command> refunded() {
    return Behaviors.receive(New.Command.class)
        .onMessage(
            New.Look.class,
            request -> {
              request.replyTo().tell(new New.Order(New.State.REFUNDED));
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void failureNamesUnknownEnumConstant(MeshCluster mesh) {
    ExecutionException thrown =
        catchThrowableOfType(
            ExecutionException.class,
            () ->
                mesh.node(1)
                    .asService()
                    .client(Old.CONTRACT)
                    .<Old.Order>ask(Old.Look::new)
                    .get(10, SECONDS));

    assertThat(thrown.getCause())
        .isInstanceOfSatisfying(
            MeshFailure.class,
            failure -> assertThat(failure.code()).isEqualTo(FailureCode.REPLY_NOT_READABLE))
        .hasMessageContaining("state: expected one of [OPEN, SENT], found 'REFUNDED'");
  }
}
