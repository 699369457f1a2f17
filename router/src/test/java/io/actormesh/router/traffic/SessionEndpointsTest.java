package io.actormesh.router.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.TestEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class SessionEndpointsTest {

  @Property(tries = 50, seed = "1")
  void onlySessionsOfRemovedEndpointsMove(
      @ForAll Set<@IntRange(max = 29) Integer> removed, @ForAll @IntRange(max = 30) int added) {
    List<Endpoint> before = TestEndpoints.ready(30);
    List<Endpoint> after = new ArrayList<>(TestEndpoints.ready(30 + added));
    after.removeIf(endpoint -> removed.contains(endpoint.id().instance()));
    SessionEndpoints sessions =
        new SessionEndpoints(new EndpointSet(2, after), (endpoint, call) -> true);
    for (Endpoint endpoint : before) {
      boolean remains = !removed.contains(endpoint.id().instance());
      assertThat(sessions.find(boundTo(endpoint.id().hash())).map(Endpoint::id))
          .isEqualTo(remains ? java.util.Optional.of(endpoint.id()) : java.util.Optional.empty());
    }
  }

  @Property(tries = 5, seed = "1")
  void failedOrExcludedEndpointLosesItsSessions(@ForAll boolean admitted) {
    List<Endpoint> endpoints = TestEndpoints.ready(3);
    SessionEndpoints sessions =
        new SessionEndpoints(new EndpointSet(1, endpoints), (endpoint, call) -> admitted);
    RoutedCall call = boundTo(endpoints.get(1).id().hash());
    assertThat(sessions.find(call).isPresent()).isEqualTo(admitted);
    endpoints.get(1).health().mark(Contact.LOST);
    assertThat(sessions.find(call)).isEmpty();
  }

  @Property(tries = 5, seed = "1")
  void drainingEndpointKeepsSessionsButUnavailableEndpointDoesNot(@ForAll boolean drains) {
    Endpoint ready = TestEndpoints.endpoint(1, "", 1);
    EndpointState state = drains ? EndpointState.SERVING : EndpointState.UNAVAILABLE;
    Endpoint leaving =
        ready.with(new Endpoint.EndpointInfo("n/1", state, "leaving", false, "", "", Map.of(), 1));
    SessionEndpoints sessions =
        new SessionEndpoints(new EndpointSet(1, List.of(leaving)), (endpoint, call) -> true);
    assertThat(sessions.find(boundTo(leaving.id().hash())).isPresent()).isEqualTo(drains);
  }

  private static RoutedCall boundTo(long hash) {
    RoutedCall plain = RoutedCall.at(0);
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return 0;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return plain.tried(endpoint);
      }

      @Override
      public long key() {
        return 0;
      }

      @Override
      public long bound() {
        return hash;
      }
    };
  }
}
