package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.NotSerializable;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.failure.TooLarge;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the mesh distinguishes four faults that plain Pekko reports only as an ask timeout.
 */
@SuppressWarnings("SameNameButDifferent") // Two versions of the protocol use the same type names.
@MeshTest(nodes = 2)
@Tag("full")
class FourFaultsTest {

  /** The hosting node's version of the protocol. */
  interface HostVersion {
    sealed interface Command {}

    record Order(int pieces, List<String> notes, ActorRef<Ordered> replyTo) implements Command {
      public Order {
        if (pieces < 1) {
          throw new IllegalArgumentException("pieces: " + pieces + " (expected: 1 or more)");
        }
      }
    }

    record Ordered(int pieces) {}
  }

  /** The caller's version of the protocol, which does not validate its messages. */
  interface CallerVersion {
    sealed interface Command {}

    record Order(int pieces, List<String> notes, ActorRef<Ordered> replyTo) implements Command {}

    record Ordered(int pieces) {}
  }

  private static final ServiceContract<HostVersion.Command> HOST_CONTRACT =
      ServiceContract.of("orders", HostVersion.Command.class);
  private static final ServiceContract<CallerVersion.Command> CALLER_CONTRACT =
      ServiceContract.of("orders", CallerVersion.Command.class);
  private static final ServiceContract<CallerVersion.Command> UNHOSTED_CONTRACT =
      ServiceContract.of("nobody", CallerVersion.Command.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      node.host(HOST_CONTRACT, FourFaultsTest::behavior);
    }
  }

  private static Behavior<HostVersion.Command> behavior() {
    return Behaviors.receive(HostVersion.Command.class)
        .onMessage(
            HostVersion.Order.class,
            order -> {
              order.replyTo().tell(new HostVersion.Ordered(order.pieces()));
              return Behaviors.same();
            })
        .build();
  }

  private static CompletableFuture<CallerVersion.Ordered> order(
      MeshCluster mesh,
      ServiceContract<CallerVersion.Command> contract,
      int pieces,
      List<String> notes) {
    return mesh.node(0)
        .asService()
        .client(contract)
        .<CallerVersion.Ordered>ask(r -> new CallerVersion.Order(pieces, notes, r));
  }

  @Test
  void undecodableRequestFailsAsNotReadable(MeshCluster mesh) throws Exception {
    MeshFailure failure =
        failure("receiver cannot decode", () -> order(mesh, CALLER_CONTRACT, 0, List.of()));
    assertThat(failure).isInstanceOf(NotSerializable.class).hasMessageContaining("pieces");
    assertThat(failure.code().code()).isEqualTo("MESH-NOT-READABLE");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertValidCallSucceeds(mesh);
  }

  @Test
  void unencodableRequestFailsAsNotSerializable(MeshCluster mesh) throws Exception {
    List<String> broken =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            throw new IllegalStateException("torn page");
          }

          @Override
          public int size() {
            return 1;
          }
        };
    MeshFailure failure =
        failure("sender cannot encode", () -> order(mesh, CALLER_CONTRACT, 1, broken));
    assertThat(failure).isInstanceOf(NotSerializable.class).hasMessageContaining("notes");
    assertThat(failure.code().code()).isEqualTo("MESH-NOT-SERIALIZABLE");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertValidCallSucceeds(mesh);
  }

  @Test
  void oversizedRequestFailsAsTooLarge(MeshCluster mesh) throws Exception {
    List<String> notes = List.of("x".repeat(5 << 20));
    MeshFailure failure =
        failure("message too large", () -> order(mesh, CALLER_CONTRACT, 1, notes));
    assertThat(failure).isInstanceOf(TooLarge.class).hasMessageContaining("max-payload");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertValidCallSucceeds(mesh);
  }

  @Test
  void callToUnhostedServiceFailsWithNoRoute(MeshCluster mesh) throws Exception {
    MeshFailure failure =
        failure("router without routees", () -> order(mesh, UNHOSTED_CONTRACT, 1, List.of()));
    assertThat(failure).isInstanceOf(NoRoute.class);
    assertThat(failure.code().code()).isEqualTo("MESH-NO-ROUTE");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertValidCallSucceeds(mesh);
  }

  /** Asserts that a valid call still succeeds after a fault. */
  private static void assertValidCallSucceeds(MeshCluster mesh) throws Exception {
    assertThat(order(mesh, CALLER_CONTRACT, 3, List.of("a")).get(10, SECONDS).pieces())
        .isEqualTo(3);
  }

  /**
   * Makes the call 20 times, asserts that it always fails with the same code, and returns the
   * failure. Prints the latency of the first (cold) and the last (warm) call.
   */
  private static MeshFailure failure(String label, Supplier<CompletableFuture<?>> call)
      throws Exception {
    MeshFailure first = null;
    for (int i = 0; i < 20; i++) {
      long start = System.nanoTime();
      MeshFailure failure = failure(call.get());
      long micros = (System.nanoTime() - start) / 1_000;
      if (first == null || i == 19) {
        System.out.println(
            "RESULT " + label + ": " + failure.code().code() + " after " + micros + " us");
      }
      assertThat(first == null ? failure.code() : first.code()).isEqualTo(failure.code());
      first = failure;
    }
    return first;
  }

  private static MeshFailure failure(CompletableFuture<?> call) throws Exception {
    try {
      Object reply = call.get(10, SECONDS);
      throw new AssertionError("Expected a failure, but the call returned " + reply);
    } catch (ExecutionException failed) {
      return (MeshFailure) failed.getCause();
    }
  }
}
