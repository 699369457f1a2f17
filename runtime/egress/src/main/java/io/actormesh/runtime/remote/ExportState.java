package io.actormesh.runtime.remote;

import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.ServiceRoute;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The state of an exported service, as an ingress reports it to another cluster. */
public enum ExportState {
  /** The service has a usable endpoint. */
  READY,
  /** The ingress or all endpoints of the service are draining, but still serve calls. */
  DRAINING,
  /** The service has no usable endpoint. */
  UNAVAILABLE,
  /** The service is keyed or a singleton, and cannot be called from another cluster. */
  STATEFUL;

  /** Returns the state of the service's endpoints in this cluster. */
  public static ExportState of(ServiceRoute route) {
    if (route.isStateful()) {
      return STATEFUL;
    }
    ExportState state = UNAVAILABLE;
    for (Endpoint endpoint : route.endpoints().endpoints()) {
      if (endpoint.usable()) {
        return READY;
      }
      state = endpoint.lastResort() || endpoint.silent() ? DRAINING : state;
    }
    return state;
  }

  /** Returns the body of a health response, which has one line per service. */
  public static String format(Map<String, ExportState> states) {
    StringBuilder text = new StringBuilder();
    states.forEach(
        (service, state) -> text.append(service).append(' ').append(state.name()).append('\n'));
    return text.toString();
  }

  /** Parses the body of a health response. A state from a later release counts as unavailable. */
  static Map<String, ExportState> parse(String text) {
    Map<String, ExportState> states = new HashMap<>();
    text.lines()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length > 1)
        .forEach(words -> states.put(words[0], named(words[1])));
    return states;
  }

  private static ExportState named(String name) {
    return Arrays.stream(values())
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElse(UNAVAILABLE);
  }
}
