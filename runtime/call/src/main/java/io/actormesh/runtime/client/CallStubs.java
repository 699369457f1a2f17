package io.actormesh.runtime.client;

import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.setup.Setup;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The stubs that replace services in a test, which the test kit passes to a node as a setup of its
 * actor system. The call path of a node without this setup has no layer for stubs. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallStubs extends Setup implements CallLayer {

  private final Function<String, @Nullable Consumer<StubbedCall<?>>> stubs;

  /**
   * Creates the setup.
   *
   * @param stubs returns the current stub of a service, or null if the service is not stubbed
   */
  public CallStubs(Function<String, @Nullable Consumer<StubbedCall<?>>> stubs) {
    this.stubs = stubs;
  }

  /** Returns an incomplete future that belongs to no call. */
  public static <T> MeshFuture<T> newFuture() {
    return new MeshFuture<>(Runnable::run);
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    // The calls to external services have no contract, and cannot be stubbed.
    Consumer<StubbedCall<?>> stub =
        call.target.contractOperation() == null ? null : stubs.apply(call.target.key().service());
    if (stub == null) {
      next.forward(call);
      return;
    }
    StubbedCall<?> stubbed = new StubbedCall<>(call);
    if (stubbed.admit()) {
      stub.accept(stubbed);
    }
  }
}
