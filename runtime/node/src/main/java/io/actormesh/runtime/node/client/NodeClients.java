package io.actormesh.runtime.node.client;

import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.durable.NodeReminders;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.admin.RoutedConsumerAdmin;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.view.LocalViews;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The clients that are available to the services hosted on a node. */
public record NodeClients(
    Clients clients,
    Externals externals,
    NodeReminders reminders,
    Function<String, RoutedEntities> entities,
    LocalViews views,
    Consumers consumers,
    RoutedConsumerAdmin consumerAdmin,
    StoredDataAccess access,
    InstantSource clock,
    StreamThrottles throttles,
    RequestBinding unbound,
    @Nullable Tracing tracing) {

  /**
   * Returns the clients for use by the given service. Calls made through these clients identify
   * that service, rather than the node, as the caller.
   */
  public ServiceClients forService(String service) {
    return new CallerClients(this, service, unbound, UnaryOperator.identity(), null);
  }

  /** Returns the clients for one instance of a singleton service. */
  public ServiceClients forSingleton(String service, long fencingToken) {
    return new CallerClients(this, service, unbound, UnaryOperator.identity(), fencingToken);
  }

  /**
   * Returns the clients for one delivery of an event. Their calls have the given parent.
   *
   * @param decorator adapts the entity API to the delivery
   */
  public ServiceClients forDelivery(CallContext parent, UnaryOperator<Entities> decorator) {
    return new CallerClients(
        this, parent.service(), unbound.to(MeshRequest.ofContext(parent)), decorator, null);
  }
}
