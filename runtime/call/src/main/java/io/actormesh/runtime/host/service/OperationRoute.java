package io.actormesh.runtime.host.service;

import io.actormesh.runtime.host.instance.OperationBinding;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.telemetry.HostObserver;

/**
 * The result of checking an operation key against the hosted contracts: either the target operation
 * or a rejection.
 */
public sealed interface OperationRoute {

  void dispatch(InboundCall call);

  /**
   * A route that rejects every call, because the operation is unknown on this node or incompatible
   * with the caller's contract.
   */
  record Rejected(Refusal refusal, HostObserver observer) implements OperationRoute {
    @Override
    public void dispatch(InboundCall call) {
      observer.onRejected(call.key().service(), refusal.reason());
      RefusalMessages.reject(call, refusal, LoadReport.NONE);
    }
  }

  /** A route to an operation of a service that is hosted on this node. */
  record Served<C>(ServedService<C> service, OperationBinding<C> operation)
      implements OperationRoute {
    @Override
    public void dispatch(InboundCall call) {
      service.dispatch(call, operation);
    }
  }
}
