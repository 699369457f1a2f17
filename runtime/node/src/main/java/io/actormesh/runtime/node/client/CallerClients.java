package io.actormesh.runtime.node.client;

import io.actormesh.runtime.access.CallOrigin;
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
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** The clients of one caller, such as a service or the node, with one binding. Thread-safe. */
final class CallerClients implements ServiceClients {
  private final NodeClients node;
  private final String service;
  private final RequestBinding binding;
  private final UnaryOperator<Entities> decorator;
  private final @Nullable Long token;

  /** The service clients by contract, and the external clients by name. */
  private final Map<Object, Object> cache = new ConcurrentHashMap<>();

  CallerClients(
      NodeClients node,
      String service,
      RequestBinding binding,
      UnaryOperator<Entities> decorator,
      @Nullable Long token) {
    this.node = node;
    this.service = service;
    this.binding = binding;
    this.decorator = decorator;
    this.token = token;
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return new CallerClients(node, service, binding.to(request), decorator, token);
  }

  @Override
  @SuppressWarnings("unchecked") // Each client is cached under its own contract.
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return (ServiceClient<C>)
        cache.computeIfAbsent(contract, any -> node.clients().client(contract, service, binding));
  }

  @Override
  public ExternalClient external(String name) {
    return (ExternalClient)
        cache.computeIfAbsent(
            name, any -> node.externals().client(name, service).withBinding(binding));
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return scoped(
        ViewClient.class, node.views().client(view, node.access(), origin("the " + view), binding));
  }

  @Override
  public Entities entities(String name) {
    return scoped(
        Entities.class,
        decorator.apply(node.entities().apply(name).from(origin("the entities of " + name))));
  }

  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return scoped(
        Lane.class,
        new ConsumerLane(
            node.consumerAdmin(), consumer, lane, origin("the lanes of " + consumer.name())));
  }

  private Supplier<CallOrigin> origin(String target) {
    return () -> {
      binding.require(service, target);
      requireNotAbandoned();
      return node.access().origin(service, binding.parent());
    };
  }

  /** Refuses the operations of an abandoned delivery that are not calls, such as an erasure. */
  private void requireNotAbandoned() {
    DeliveryScope scope = DeliveryScope.forCallFrom(binding.parent());
    if (scope != null && scope.isAbandoned()) {
      throw new IllegalStateException(DeliveryScope.ABANDONED);
    }
  }

  private <T> T scoped(Class<? super T> type, T client) {
    return node.clients().scoped(type, client, service, binding);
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
  public <C> Reminders<C> reminders(ServiceContract<C> contract) {
    if (!contract.name().equals(service)) {
      throw new IllegalArgumentException(
          "contract: "
              + contract.name()
              + " (expected: "
              + service
              + ", the service that this ServiceClients instance belongs to)");
    }
    return node.clients()
        .scoped(
            Reminders.class,
            node.reminders()
                .of(
                    contract,
                    this::requireNotAbandoned,
                    DeliveryScope.forCallFrom(binding.parent())),
            service,
            node.unbound());
  }
}
