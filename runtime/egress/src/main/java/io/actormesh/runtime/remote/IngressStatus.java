package io.actormesh.runtime.remote;

import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointState;
import java.util.Map;

/**
 * The result of the latest health check of a remote ingress.
 *
 * @param state whether the ingress receives calls; {@code SERVING} if only as a last resort
 * @param why the reason why the state is not {@code READY}, or an empty string
 * @param exports the latest reported state of each exported service
 */
record IngressStatus(EndpointState state, String why, Map<String, ExportState> exports) {

  /** The initial status. Calls may try the ingress, so that they need not wait for a check. */
  static final IngressStatus CONNECTING =
      new IngressStatus(EndpointState.SERVING, "connecting", Map.of());

  static IngressStatus up(Map<String, ExportState> exports) {
    return new IngressStatus(EndpointState.READY, "", exports);
  }

  static IngressStatus down(String why) {
    return new IngressStatus(EndpointState.UNAVAILABLE, why, Map.of());
  }

  /** Returns the status of an ingress whose health check is overdue. */
  IngressStatus silent() {
    return state == EndpointState.READY
        ? new IngressStatus(EndpointState.SERVING, "silent", exports)
        : this;
  }

  /** Returns the router's view of one service behind the ingress. */
  EndpointInfo info(String label, String service) {
    ExportState export = exports.get(service);
    if (state == EndpointState.UNAVAILABLE || equals(CONNECTING)) {
      return info(label, state, why);
    }
    if (export == null) {
      return info(label, EndpointState.UNAVAILABLE, "the service is not exported to this cluster");
    }
    return switch (export) {
      case READY -> info(label, state, why);
      case DRAINING -> info(label, EndpointState.SERVING, "draining");
      case UNAVAILABLE ->
          info(
              label,
              EndpointState.UNAVAILABLE,
              "the service has no usable endpoint in that cluster");
      case STATEFUL ->
          info(
              label,
              EndpointState.UNAVAILABLE,
              "the service is keyed or a singleton in that cluster");
    };
  }

  private static EndpointInfo info(String label, EndpointState endpointState, String reason) {
    return new EndpointInfo(label, endpointState, reason, false, "", "", Map.of(), 1);
  }
}
