package io.actormesh.runtime.node;

import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.durable.NodeReminders;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.view.LocalViews;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** The clients that are available to the services hosted on a node. */
record NodeClients(
    Clients clients,
    Externals externals,
    NodeReminders reminders,
    Function<String, RoutedEntities> entities,
    LocalViews views,
    StoredDataAccess access,
    InstantSource clock,
    StreamThrottles throttles) {

  /**
   * Returns the clients for use by the given service. Calls made through these clients identify
   * that service, rather than the node, as the caller.
   */
  ServiceClients forService(String service) {
    return new ServiceScopedClients(this, service, new ConcurrentHashMap<>(), null, null);
  }

  /** Returns the clients for one instance of a singleton service. */
  ServiceClients forSingleton(String service, long fencingToken) {
    return new ServiceScopedClients(this, service, new ConcurrentHashMap<>(), null, fencingToken);
  }

  /**
   * Returns the clients for one delivery of an event. Their calls have the given parent.
   *
   * @param decorator adapts the entity API to the delivery
   */
  ServiceClients forDelivery(CallContext parent, UnaryOperator<Entities> decorator) {
    return new ServiceScopedClients(
        this, parent.service(), new ConcurrentHashMap<>(), new Delivery(parent, decorator), null);
  }

  private record Delivery(CallContext parent, UnaryOperator<Entities> decorator) {}

  private record ServiceScopedClients(
      NodeClients node,
      String service,
      ConcurrentMap<ServiceContract<?>, ServiceClient<?>> cache,
      @Nullable Delivery delivery,
      @Nullable Long token)
      implements ServiceClients {

    @Override
    // The cast is safe because each client is cached under the contract that it was created for.
    @SuppressWarnings("unchecked")
    public <C> ServiceClient<C> client(ServiceContract<C> contract) {
      return (ServiceClient<C>) cache.computeIfAbsent(contract, ignored -> newClient(contract));
    }

    private <C> ServiceClient<C> newClient(ServiceContract<C> contract) {
      return delivery == null
          ? node.clients().client(contract, service)
          : node.clients().client(contract, delivery.parent());
    }

    @Override
    public ExternalClient external(String name) {
      ExternalClient client = node.externals().client(name, service);
      return delivery == null ? client : client.withParent(delivery.parent());
    }

    @Override
    public <R> ViewClient<R> view(View<R> view) {
      return node.views().client(view, node.access(), origin());
    }

    private Supplier<CallOrigin> origin() {
      return node.access().origin(service, delivery == null ? null : delivery.parent());
    }

    @Override
    public InstantSource clock() {
      return node.clock();
    }

    @Override
    public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
      return node.throttles().flow(name, rate, cost);
    }

    @Override
    public long fencingToken() {
      return token == null ? ServiceClients.super.fencingToken() : token;
    }

    @Override
    public Entities entities(String name) {
      Entities entities = node.entities().apply(name).from(origin());
      return delivery == null ? entities : delivery.decorator().apply(entities);
    }

    @Override
    public <C> Reminders<C> reminders(ServiceContract<C> contract) {
      if (!contract.name().equals(service)) {
        throw new IllegalArgumentException(
            "contract: "
                + contract.name()
                + " (expected: "
                + service
                + ", the service that this ServiceClients instance belongs to)");
      }
      return node.reminders().of(contract);
    }
  }
}
