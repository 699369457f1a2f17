package io.actormesh.runtime.node.client;

import io.actormesh.runtime.client.DisabledClients;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * The clients of a behavior that is started only to read its configuration. Its {@code
 * Behaviors.setup} runs for a key that may belong to a real entity, so calls, published messages
 * and reminders fail without taking effect. Views can be queried.
 */
public record ProbeClients(ServiceClients real, ActorRef<?> ignoreRef) implements ServiceClients {

  @Override
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return DisabledClients.of(ServiceClient.class, real.client(contract), ignoreRef);
  }

  @Override
  public ExternalClient external(String service) {
    return real.external(service).disabled();
  }

  @Override
  public <C> Reminders<C> reminders(ServiceContract<C> contract) {
    return DisabledClients.of(Reminders.class, real.reminders(contract), ignoreRef);
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return new ProbeClients(real.forRequest(request), ignoreRef);
  }

  @Override
  public InstantSource clock() {
    return real.clock();
  }

  @Override
  public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    return real.throttle(name, rate, cost);
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return real.view(view);
  }

  @Override
  public Entities entities(String service) {
    return DisabledClients.of(Entities.class, real.entities(service), ignoreRef);
  }

  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return DisabledClients.of(Lane.class, real.lane(consumer, lane), ignoreRef);
  }
}
