package io.actormesh.runtime.client.layer;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.FaultyAttempt;
import io.actormesh.runtime.client.Hedging;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.link.Link;

/**
 * The innermost layer on a node of the test kit. It is a subclass, so that other nodes need no
 * check for faults.
 */
final class FaultyAttemptLayer extends AttemptLayer {

  private final FaultSource faults;

  private FaultyAttemptLayer(ClientEnvironment environment, Hedging hedging, FaultSource faults) {
    super(
        environment.node().timers(), environment.routing(), environment.encoding(), hedging, true);
    this.faults = faults;
  }

  /** Returns the supertype, so that verifying the caller does not load this class. */
  static AttemptLayer create(ClientEnvironment environment, Hedging hedging, FaultSource faults) {
    return new FaultyAttemptLayer(environment, hedging, faults);
  }

  @Override
  <C> CallAttempt<C> newAttempt(Call<C> call, Endpoint endpoint, Link link, Ticker clock) {
    return FaultyAttempt.of(faults, call, endpoint, link, clock);
  }
}
