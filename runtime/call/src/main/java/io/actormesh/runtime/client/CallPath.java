package io.actormesh.runtime.client;

import io.actormesh.runtime.client.CallLayer.NextLayer;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The chain of client layers through which every call passes, whether it originates from an actor,
 * from plain Java code or from the ingress. A call travels from the outermost layer inward. Its
 * completion travels outward through the same layers. An attempt failure also travels outward,
 * until a layer handles it.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallPath {

  private final CallLayer[] layers;
  private final NextLayer[] entryPoints;
  private final Hedging hedging;

  public CallPath(List<CallLayer> layers, Hedging hedging) {
    this.hedging = hedging;
    this.layers = layers.toArray(CallLayer[]::new);
    this.entryPoints = new NextLayer[this.layers.length + 1];
    for (int i = 0; i < this.layers.length; i++) {
      entryPoints[i] = entryPoint(i);
    }
    entryPoints[this.layers.length] =
        call -> {
          throw new IllegalStateException(
              "The innermost layer has no next layer to forward the call to");
        };
  }

  public Hedging hedging() {
    return hedging;
  }

  public void start(Call<?> call) {
    entryPoints[0].forward(call);
  }

  /** Notifies each layer that forwarded the call of its completion, innermost first. */
  public void leave(Call<?> call) {
    for (int i = call.depth - 1; i >= 0; i--) {
      layers[i].leave(call);
    }
  }

  /**
   * Notifies the layers of a failed attempt, innermost first, until a layer handles it. Fails the
   * call if none does.
   */
  public void attemptFailed(Call<?> call, CallAttempt<?> attempt, AttemptFailure failure) {
    for (int i = call.depth - 1; i >= 0; i--) {
      if (layers[i].attemptFailed(call, attempt, failure)) {
        return;
      }
    }
    call.fail(failure.toFailure(call));
  }

  /**
   * Notifies the layers that no untried endpoint remains, innermost first. Returns whether a layer
   * will retry the call.
   */
  public boolean endpointsExhausted(Call<?> call) {
    for (int i = call.depth - 1; i >= 0; i--) {
      if (layers[i].endpointsExhausted(call)) {
        return true;
      }
    }
    return false;
  }

  /** Fails all calls that are waiting in any layer. */
  public void close() {
    for (CallLayer layer : layers) {
      layer.close();
    }
  }

  private NextLayer entryPoint(int index) {
    return call -> {
      // A retry reenters the inner layers without having left them, so the depth must not decrease.
      call.depth = Math.max(call.depth, index);
      layers[index].enter(call, entryPoints[index + 1]);
    };
  }
}
