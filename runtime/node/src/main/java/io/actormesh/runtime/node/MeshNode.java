package io.actormesh.runtime.node;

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
import org.jetbrains.annotations.ApiStatus;

/**
 * A node of the mesh. A node hosts services, calls services on other nodes, and serves HTTP
 * clients. Thread-safe.
 *
 * <pre>{@code
 * MeshNode node = MeshNode.builder()
 *     .host(Greeter.CONTRACT, Greeter::create)
 *     .expose(Greeter.CONTRACT, http -> http.post("/greet", Greeter.Greet.class))
 *     .start();
 * }</pre>
 *
 * <p>On SIGTERM the node drains: it reports that it is not ready, notifies its peers that it
 * accepts no new calls, completes the calls in flight, and leaves the cluster. No calls are lost
 * during a drain.
 */
public final class MeshNode implements ServiceClients, AutoCloseable {

  private final NodeAssembly node;
  private final NodeParts parts;

  MeshNode(NodeAssembly node) {
    this.node = node;
    this.parts = node.parts();
  }

  /** Returns a new builder for a node. */
  public static MeshNodeBuilder builder() {
    return new MeshNodeBuilder();
  }

  NodeParts parts() {
    return parts;
  }

  /** Returns the name of this node. */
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

  /**
   * {@inheritDoc}
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return parts.ownClients().lane(consumer, lane);
  }

  /**
   * Starts hosting an additional service on the running node. The returned stage completes when
   * every reachable node can call the service. Fails if this node already hosts the service, or if
   * the contract is incompatible with the version hosted on other nodes.
   *
   * @param behavior creates the behavior of an instance; called once per instance
   */
  public <C> CompletionStage<Done> host(
      ServiceContract<C> contract, Supplier<Behavior<C>> behavior) {
    return parts
        .hosting()
        .host(new Hosting<>(contract, Placement.everywhere(), clients -> behavior.get()));
  }

  /**
   * Stops hosting a service on this node. Queued calls are retried on other instances, and started
   * calls may complete within the drain timeout. The returned stage completes when no reachable
   * node routes calls to this node's instances and the instances have stopped.
   *
   * <p>The stage fails for a {@linkplain Placement#single() singleton} or keyed service. The set of
   * such services is fixed when the node starts; drain the node to move them.
   */
  public CompletionStage<Done> withdraw(String service) {
    return parts.hosting().withdraw(service);
  }

  /**
   * Sets the load balancing weight of this node's instances of a service, relative to the instances
   * on other nodes. The default is 1. An instance with weight 2 receives twice as many calls, and
   * an instance with weight 0 receives calls only if no other instance is available. The weight
   * applies until the node terminates. The returned stage completes when every reachable node uses
   * the new weight.
   *
   * @param weight the new weight, from 0 to {@value Placement#MAX_WEIGHT}
   * @throws IllegalArgumentException if the weight is out of range or this node does not host the
   *     service
   */
  public CompletionStage<Done> weight(String service, int weight) {
    return parts.hosting().setWeight(service, weight);
  }

  /**
   * Returns the event consumers of this node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public NodeConsumers consumers() {
    return parts.durable().consumers;
  }

  /**
   * Returns the clients with which the test kit calls as an authenticated user.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceClients clientsAs(String identity, String... roles) {
    return new IdentityClients(
        parts.nodeClients(),
        parts.name(),
        identity,
        Authorities.of(Stream.of(roles).map(Authorities::ofRole)));
  }

  /**
   * Returns the steps with which the test kit resets the stored state.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public StateReset stateReset() {
    DurableParts durable = parts.durable();
    return new StateReset(
        durable.node, durable.persistence, durable.consumers, durable.keyed.ownerships());
  }

  /**
   * Returns the work of this node that depends on the application clock.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public NodeSchedule schedule() {
    return new NodeSchedule(parts.durable(), parts.plan().topics(), parts.nodeClients());
  }

  /** Returns the directory of the mesh's services and their endpoints. */
  public ServiceDirectory services() {
    return parts.directory();
  }

  /**
   * Returns the effective policies of this node. A policy change applies to all subsequent calls.
   * However, the codec, execution model and number of instances are read only once, when a service
   * is first called or hosted.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ConfiguredPolicies policies() {
    return parts.plan().policies();
  }

  /**
   * Returns the controller that changes policies on all nodes of the mesh, including nodes that
   * join later.
   */
  public MeshPolicies controller() {
    return parts.controller();
  }

  /**
   * Returns whether this node is ready: it has joined the cluster, has announced its services to
   * its peers, and is not draining.
   */
  public boolean ready() {
    return parts.state().isReady();
  }

  /** Returns the port used for cluster membership traffic. */
  public int clusterPort() {
    return parts.clusterPort();
  }

  /** Returns the port on which other nodes call this node's services. */
  public int linkPort() {
    return parts.transport().boundPort();
  }

  /** Returns the port of the HTTP ingress, or empty if this node has no ingress. */
  public OptionalInt httpPort() {
    return parts.ports().http();
  }

  /**
   * Returns the port that serves health probes, metrics and the admin API, or 0 if the {@code
   * actormesh-admin} module is not on the class path.
   */
  public int adminPort() {
    return node.admin().port();
  }

  /** Returns the underlying actor system, for direct access to Pekko features. */
  public ActorSystem<?> system() {
    return parts.system();
  }

  /**
   * Returns the reference of the application's {@linkplain MeshNodeBuilder#guardian guardian}.
   *
   * @param <T> the message type of the guardian behavior, which cannot be checked at runtime
   * @throws IllegalStateException if the node was built without a guardian
   */
  public <T> ActorRef<T> guardian() {
    if (parts.plan().system().guardian().isEmpty()) {
      throw new IllegalStateException(
          "This node has no guardian. Set one with MeshNodeBuilder.guardian.");
    }
    return Adapter.toTyped(((ExtendedActorSystem) parts.system().classicSystem()).guardian());
  }

  /**
   * Drains and stops this node without losing calls, as SIGTERM does. In the {@code prod} profile,
   * the JVM then exits.
   *
   * @return a stage that completes when the actor system has terminated; repeated calls return the
   *     same stage
   */
  public CompletionStage<Done> drain() {
    return node.lifecycle().drainAndStop();
  }

  /**
   * Drains this node and blocks until it has terminated, without exiting the JVM. Use this method
   * when the application manages the process, for example when a Spring container closes its beans.
   * Do not call it from an actor, because the shutdown would wait for that actor.
   *
   * <p>If {@code pekko.coordinated-shutdown.exit-jvm} is on, the process still halts if the handler
   * of an entity or a singleton outlasts the drain.
   */
  @Override
  @SuppressForbidden(
      "dependency injection containers close their components sequentially, so close() must block")
  public void close() {
    node.lifecycle().close().toCompletableFuture().join();
  }

  /**
   * Stops this node abruptly to simulate a crash. The node neither drains nor leaves the cluster,
   * and its connections are aborted. Use this method to test how other nodes handle a failure.
   */
  public CompletionStage<Done> kill() {
    return node.lifecycle().kill();
  }

  /** Returns a stage that completes when this node has terminated for any reason. */
  public CompletionStage<Done> whenTerminated() {
    return node.lifecycle().whenTerminated();
  }

  /**
   * Returns the operations for a container such as Spring.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ManagedNode managed() {
    return new ManagedNode(node);
  }

  /**
   * Returns the metrics of this node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CallMetrics metrics() {
    return parts.metrics();
  }

  /**
   * Returns the reasons for which the readiness probe fails.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<String> notReadyReasons() {
    return ready()
        ? node.hooks().readiness.stream().flatMap(source -> source.value().get().stream()).toList()
        : List.of(parts.state().describe());
  }
}
