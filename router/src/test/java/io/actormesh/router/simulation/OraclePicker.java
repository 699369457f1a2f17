package io.actormesh.router.simulation;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import java.util.List;
import java.util.Optional;

/**
 * A reference balancer that picks the server with the lowest expected latency. It knows the true
 * speed, capacity, failure rate and calls of every server, including calls that are still on the
 * network. It does not know how much work a call needs.
 */
record OraclePicker(SeededTime time, List<VirtualServer> servers, List<Endpoint> endpoints)
    implements Picker {

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    int best = 0;
    double bestCost = Double.POSITIVE_INFINITY;
    int index = time.random().nextInt(servers.size());
    for (int i = 0; i < servers.size(); i++) {
      index = index + 1 == servers.size() ? 0 : index + 1;
      double cost = servers.get(index).trueCost();
      if (cost < bestCost && !call.tried(endpoints.get(index))) {
        best = index;
        bestCost = cost;
      }
    }
    return endpoints.get(best).picked();
  }
}
