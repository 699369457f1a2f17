package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.CallLayer.NextLayer;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.client.layer.AdmissionLayer;
import io.actormesh.runtime.client.layer.AttemptLayer;
import io.actormesh.runtime.client.layer.DeadlineLayer;
import io.actormesh.runtime.client.layer.FailoverLayer;
import io.actormesh.runtime.client.layer.FaultLayer;
import io.actormesh.runtime.client.layer.MirrorLayer;
import io.actormesh.runtime.client.layer.MirroredCalls;
import io.actormesh.runtime.client.layer.ObservationLayer;
import io.actormesh.runtime.client.layer.TracingLayer;
import io.actormesh.runtime.tracing.Tracing;
import java.util.ArrayList;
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

  private CallPath(List<CallLayer> layers, Hedging hedging) {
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

  /**
   * Creates the call path for regular calls. The tracing layer is omitted if tracing is disabled.
   */
  public static CallPath create(
      ClientEnvironment environment, MirroredCalls mirroredCalls, RecentFailures failures) {
    Ticker ticker = environment.node().ticker();
    Tracing tracing = environment.observation().tracing();
    Hedging hedging = new Hedging(environment);
    List<CallLayer> layers = new ArrayList<>();
    if (tracing != null) {
      // Tracing is outermost, so that the span covers the entire call even if it is rejected.
      layers.add(new TracingLayer(tracing));
    }
    layers.addAll(
        List.of(
            // Observation precedes the deadline check and admission, so that it also records the
            // calls that those layers reject.
            new ObservationLayer(
                ticker,
                environment.observation().overload(),
                failures,
                environment.observation().tap(),
                environment.node().name()),
            // Mirroring only observes completed calls, so its position does not matter.
            new MirrorLayer(environment.node().random(), mirroredCalls),
            // The deadline check precedes admission, so that an expired call takes no permit.
            new DeadlineLayer(ticker),
            // Admission precedes picking and encoding, so that rejected calls skip that work.
            new AdmissionLayer(ticker)));
    if (environment.node().faults()) {
      // Fault injection follows admission, so that delayed calls count as in flight. It precedes
      // failover, which would otherwise hide the injected failures by retrying.
      layers.add(new FaultLayer(ticker, environment.node().random(), environment.node().timer()));
    }
    layers.addAll(
        List.of(
            // Failover follows admission, so that a call takes one permit for all its attempts. It
            // precedes picking, so that each attempt picks an endpoint again.
            new FailoverLayer(ticker, environment.node().random(), environment.node().timer()),
            // The endpoint is picked last, so that the choice is based on the most recent load
            // information.
            new AttemptLayer(
                ticker,
                environment.routing().links(),
                environment.encoding().buffers(),
                hedging,
                true)));
    return new CallPath(layers, hedging);
  }

  /**
   * Creates the call path for mirrored calls. A mirrored call has a single attempt and does not
   * count against the limits of regular calls.
   */
  public static CallPath forMirroring(ClientEnvironment environment) {
    Hedging hedging = new Hedging(environment);
    return new CallPath(
        List.of(
            new FailoverLayer(
                environment.node().ticker(),
                environment.node().random(),
                environment.node().timer()),
            new AttemptLayer(
                environment.node().ticker(),
                environment.routing().links(),
                environment.encoding().buffers(),
                hedging,
                false)),
        hedging);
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
