package io.actormesh.testkit;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;

/** The result of {@link MeshStubs#clients}. */
record StubbedClients(List<ServiceClient<?>> clients) implements ServiceClients {
  @Override
  @SuppressWarnings("unchecked") // The client has the requested protocol.
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return (ServiceClient<C>)
        clients.stream()
            .filter(
                client ->
                    client.contract().name().equals(contract.name())
                        && client.contract().protocol() == contract.protocol())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "Service "
                            + contract.name()
                            + " has no stub. Pass its client to MeshStubs.clients."));
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return new StubbedClients(
        clients.stream().<ServiceClient<?>>map(client -> client.forRequest(request)).toList());
  }

  @Override
  public ExternalClient external(String service) {
    throw new UnsupportedOperationException(
        "The external service "
            + service
            + " cannot be stubbed. Start a server for it in a mesh test.");
  }
}
