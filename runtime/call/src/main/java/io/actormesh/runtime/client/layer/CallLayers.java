package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.client.CallPath;
import io.actormesh.runtime.client.CallStubs;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.Hedging;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.tracing.Tracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The order of the layers of outbound calls. */
public final class CallLayers {
  private CallLayers() {}

  /** Creates a node's clients. The tracing layer is omitted if tracing is disabled. */
  public static Clients clients(ClientEnvironment environment) {
    return clients(environment, Optional.empty(), null);
  }

  /**
   * Creates a node's clients.
   *
   * @param stubs the test kit's stubs, which receive the calls for stubbed services
   * @param seededFaults the faults of the test kit, or null on any other node
   */
  public static Clients clients(
      ClientEnvironment environment,
      Optional<CallStubs> stubs,
      @Nullable FaultSource seededFaults) {
    Ticker ticker = environment.node().timers();
    Tracing tracing = environment.observation().tracing();
    Hedging hedging = new Hedging(environment);
    MirroredCalls mirroredCalls = new MirroredCalls(environment);
    RecentFailures failures = new RecentFailures();
    List<CallLayer> layers = new ArrayList<>();
    if (tracing != null) {
      // Tracing is outermost, so that the span covers the entire call even if it is rejected.
      layers.add(new TracingLayer(tracing));
    }
    // Observation precedes validation, the deadline check and admission, so that it also records
    // the calls that those layers reject.
    layers.add(
        new ObservationLayer(
            ticker,
            environment.observation().overload(),
            failures,
            environment.observation().tap(),
            environment.node().name()));
    // Bookkeeping is observed and retried like any call, but passes no layer that applies a policy.
    List<CallLayer> bookkeeping = new ArrayList<>(layers);
    stubs.ifPresent(bookkeeping::add);
    bookkeeping.addAll(sendingLayers(environment, hedging, seededFaults));
    layers.add(new ValidationLayer());
    // Stubs precede mirroring, so that no instance receives a call for a stubbed service.
    stubs.ifPresent(layers::add);
    layers.addAll(
        List.of(
            // Mirroring follows validation, so that no service receives an invalid message.
            new MirrorLayer(environment.node().random(), mirroredCalls),
            // The deadline check precedes admission, so that an expired call takes no permit.
            new DeadlineLayer(ticker),
            // Admission precedes picking and encoding, so that rejected calls skip that work.
            new AdmissionLayer(ticker)));
    if (environment.node().faults()) {
      // Fault injection follows admission, so that delayed calls count as in flight. It precedes
      // failover, which would otherwise hide the injected failures by retrying.
      layers.add(new FaultLayer(environment.node().timers(), environment.node().random()));
    }
    layers.addAll(sendingLayers(environment, hedging, seededFaults));
    return new Clients(
        environment,
        new CallPath(layers, hedging),
        new CallPath(bookkeeping, hedging),
        mirroredCalls.stats(),
        failures);
  }

  private static List<CallLayer> sendingLayers(
      ClientEnvironment environment, Hedging hedging, @Nullable FaultSource seededFaults) {
    Ticker ticker = environment.node().timers();
    return List.of(
        // Failover follows admission, so that a call takes one permit for all its attempts. It
        // precedes picking, so that each attempt picks an endpoint again.
        new FailoverLayer(environment.node().timers(), environment.node().random()),
        // The endpoint is picked last, so that the choice is based on the most recent load
        // information.
        seededFaults == null
            ? new AttemptLayer(ticker, environment.routing(), environment.encoding(), hedging, true)
            : FaultyAttemptLayer.create(environment, hedging, seededFaults));
  }

  /**
   * Creates the call path for mirrored calls. A mirrored call has a single attempt and does not
   * count against the limits of regular calls.
   */
  static CallPath forMirroring(ClientEnvironment environment) {
    Hedging hedging = new Hedging(environment);
    return new CallPath(
        List.of(
            new FailoverLayer(environment.node().timers(), environment.node().random()),
            new AttemptLayer(
                environment.node().timers(),
                environment.routing(),
                environment.encoding(),
                hedging,
                false)),
        hedging);
  }
}
