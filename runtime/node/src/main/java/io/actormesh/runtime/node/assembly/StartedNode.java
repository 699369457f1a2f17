package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.MeshPolicies;
import io.actormesh.runtime.durable.StateReset;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.ServiceDirectory;
import io.actormesh.runtime.node.client.IdentityClients;
import io.actormesh.runtime.node.hosting.DurableParts;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.javadsl.Flow;

/** The implementation of {@link MeshNode}, which delegates to the components of a node. */
public final class StartedNode extends MeshNode {

  private final NodeAssembly node;
  private final NodeParts parts;

  StartedNode(NodeAssembly node) {
    this.node = node;
    this.parts = node.parts();
  }

  /** Returns the implementation of a node that a builder has started. */
  public static StartedNode of(MeshNode node) {
    return (StartedNode) node;
  }

  /** Returns the components of this node. */
  public NodeParts parts() {
    return parts;
  }

  @Override
  public String name() {
    return parts.name();
  }

  @Override
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return parts.ownClients().client(contract);
  }

  @Override
  public ExternalClient external(String service) {
    return parts.ownClients().external(service);
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return parts.ownClients().forRequest(request);
  }

  @Override
  public InstantSource clock() {
    return parts.nodeClients().clock();
  }

  @Override
  public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    return parts.nodeClients().throttles().flow(name, rate, cost);
  }

  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return parts.ownClients().view(view);
  }

  @Override
  public Entities entities(String service) {
    return parts.ownClients().entities(service);
  }

  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return parts.ownClients().lane(consumer, lane);
  }

  @Override
  public <C> CompletionStage<Done> host(
      ServiceContract<C> contract, Supplier<Behavior<C>> behavior) {
    return parts
        .hosting()
        .host(new Hosting<>(contract, Placement.everywhere(), clients -> behavior.get()));
  }

  @Override
  public CompletionStage<Done> withdraw(String service) {
    return parts.hosting().withdraw(service);
  }

  @Override
  public CompletionStage<Done> weight(String service, int weight) {
    return parts.hosting().setWeight(service, weight);
  }

  @Override
  public NodeConsumers consumers() {
    return parts.durable().consumers;
  }

  @Override
  public ServiceClients clientsAs(String identity, String... roles) {
    return new IdentityClients(
        parts.nodeClients(),
        parts.name(),
        identity,
        Authorities.of(Stream.of(roles).map(Authorities::ofRole)));
  }

  @Override
  public StateReset stateReset() {
    DurableParts durable = parts.durable();
    return new StateReset(
        durable.node, durable.persistence, durable.consumers, durable.keyed.ownerships());
  }

  /** Returns the work of this node that depends on the application clock. */
  public NodeSchedule schedule() {
    return new NodeSchedule(parts.durable(), parts.plan().topics(), parts.nodeClients());
  }

  @Override
  public ServiceDirectory services() {
    return parts.directory();
  }

  @Override
  public ConfiguredPolicies policies() {
    return parts.plan().policies();
  }

  @Override
  public MeshPolicies controller() {
    return parts.controller();
  }

  @Override
  public boolean ready() {
    return parts.state().isReady();
  }

  @Override
  public int clusterPort() {
    return parts.clusterPort();
  }

  @Override
  public int linkPort() {
    return parts.transport().boundPort();
  }

  @Override
  public OptionalInt httpPort() {
    return parts.ports().http();
  }

  @Override
  public int adminPort() {
    return node.admin().port();
  }

  @Override
  public ActorSystem<?> system() {
    return parts.system();
  }

  @Override
  public <T> ActorRef<T> guardian() {
    if (parts.plan().system().guardian().isEmpty()) {
      throw new IllegalStateException(
          "This node has no guardian. Set one with MeshNodeBuilder.guardian.");
    }
    return Adapter.toTyped(((ExtendedActorSystem) parts.system().classicSystem()).guardian());
  }

  @Override
  public CompletionStage<Done> drain() {
    return node.lifecycle().drainAndStop();
  }

  @Override
  @SuppressForbidden(
      "dependency injection containers close their components sequentially, so close() must block")
  public void close() {
    node.lifecycle().close().toCompletableFuture().join();
  }

  @Override
  public CompletionStage<Done> kill() {
    return node.lifecycle().kill();
  }

  @Override
  public CompletionStage<Done> whenTerminated() {
    return node.lifecycle().whenTerminated();
  }

  /** Returns the operations for a container such as Spring. */
  public ManagedNode managed() {
    return new ManagedNode(node);
  }

  @Override
  public CallMetrics metrics() {
    return parts.metrics();
  }

  @Override
  public List<String> notReadyReasons() {
    return ready()
        ? node.hooks().readiness.stream().flatMap(source -> source.value().get().stream()).toList()
        : List.of(parts.state().describe());
  }
}
