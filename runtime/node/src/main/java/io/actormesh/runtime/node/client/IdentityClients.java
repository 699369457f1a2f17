package io.actormesh.runtime.node.client;

import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.admin.ConsumerLane;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * The clients of a node that call as an authenticated user. Only the test kit creates them.
 *
 * @param name the name of the node, which is the caller
 */
public record IdentityClients(
    NodeClients node, String name, String identity, Authorities authorities)
    implements ServiceClients {

  public IdentityClients {
    Identity.require(identity);
  }

  @Override
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return node.clients().clientAs(contract, identity, authorities);
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return node.forService(name).forRequest(request);
  }

  @Override
  public InstantSource clock() {
    return node.clock();
  }

  @Override
  public <T> Flow<T, T, NotUsed> throttle(String quota, Rate rate, ToLongFunction<T> cost) {
    return node.throttles().flow(quota, rate, cost);
  }

  @Override
  public ExternalClient external(String service) {
    throw new UnsupportedOperationException(
        "Calls to an external service have no identity. Use MeshCluster.external instead.");
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return node.views().client(view, node.access(), this::origin, RequestBinding.INTERNAL);
  }

  @Override
  public Entities entities(String service) {
    return node.entities().apply(service).from(this::origin);
  }

  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return new ConsumerLane(node.consumerAdmin(), consumer, lane, this::origin);
  }

  private CallOrigin origin() {
    CallOrigin self = node.access().origin(name, null);
    return new CallOrigin(
        name, identity, self.node(), self.address(), self.incarnation(), self.certificate());
  }
}
