package io.actormesh.runtime.node;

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
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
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
public abstract class MeshNode implements ServiceClients, AutoCloseable {

  /**
   * Only the runtime extends this class.
   *
   * @hidden
   */
  @ApiStatus.Internal
  protected MeshNode() {}

  /** Returns a new builder for a node. */
  public static MeshNodeBuilder builder() {
    // The implementation depends on this package, so a direct reference would form a cycle.
    return ServiceLoader.load(MeshNodeBuilder.class, MeshNode.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "The class path lacks META-INF/services/"
                        + MeshNodeBuilder.class.getName()
                        + ". Keep the service files of actormesh-runtime when you merge jars."));
  }

  /** Returns the name of this node. */
  public abstract String name();

  @Override
  public abstract <C> ServiceClient<C> client(ServiceContract<C> contract);

  @Override
  public abstract ExternalClient external(String service);

  @Override
  public abstract ServiceClients forRequest(MeshRequest request);

  @Override
  public abstract InstantSource clock();

  @Override
  public abstract <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost);

  @Override
  public abstract <R> ViewClient<R> view(View<R> view);

  @Override
  public abstract Entities entities(String service);

  /**
   * Starts hosting an additional service on the running node. The returned stage completes when
   * every reachable node can call the service. Fails if this node already hosts the service, or if
   * the contract is incompatible with the version hosted on other nodes.
   *
   * @param behavior creates the behavior of an instance; called once per instance
   */
  public abstract <C> CompletionStage<Done> host(
      ServiceContract<C> contract, Supplier<Behavior<C>> behavior);

  /**
   * Stops hosting a service on this node. Queued calls are retried on other instances, and started
   * calls may complete within the drain timeout. The returned stage completes when no reachable
   * node routes calls to this node's instances and the instances have stopped.
   *
   * <p>The stage fails for a {@linkplain Placement#single() singleton} or keyed service. The set of
   * such services is fixed when the node starts; drain the node to move them.
   */
  public abstract CompletionStage<Done> withdraw(String service);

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
  public abstract CompletionStage<Done> weight(String service, int weight);

  /** Returns the directory of the mesh's services and their endpoints. */
  public abstract ServiceDirectory services();

  /**
   * Returns the controller that changes policies on all nodes of the mesh, including nodes that
   * join later.
   */
  public abstract MeshPolicies controller();

  /**
   * Returns whether this node is ready: it has joined the cluster, has announced its services to
   * its peers, and is not draining.
   */
  public abstract boolean ready();

  /** Returns the port used for cluster membership traffic. */
  public abstract int clusterPort();

  /** Returns the port on which other nodes call this node's services. */
  public abstract int linkPort();

  /** Returns the port of the HTTP ingress, or empty if this node has no ingress. */
  public abstract OptionalInt httpPort();

  /**
   * Returns the port that serves health probes, metrics and the admin API, or 0 if the {@code
   * actormesh-admin} module is not on the class path.
   */
  public abstract int adminPort();

  /** Returns the underlying actor system, for direct access to Pekko features. */
  public abstract ActorSystem<?> system();

  /**
   * Returns the reference of the application's {@linkplain MeshNodeBuilder#guardian guardian}.
   *
   * @param <T> the message type of the guardian behavior, which cannot be checked at runtime
   * @throws IllegalStateException if the node was built without a guardian
   */
  public abstract <T> ActorRef<T> guardian();

  /**
   * Drains and stops this node without losing calls, as SIGTERM does. In the {@code prod} profile,
   * the JVM then exits.
   *
   * @return a stage that completes when the actor system has terminated; repeated calls return the
   *     same stage
   */
  public abstract CompletionStage<Done> drain();

  /**
   * Drains this node and blocks until it has terminated, without exiting the JVM. Use this method
   * when the application manages the process, for example when a Spring container closes its beans.
   * Do not call it from an actor, because the shutdown would wait for that actor.
   *
   * <p>If {@code pekko.coordinated-shutdown.exit-jvm} is on, the process still halts if the handler
   * of an entity or a singleton outlasts the drain.
   */
  @Override
  public abstract void close();

  /**
   * Stops this node abruptly to simulate a crash. The node neither drains nor leaves the cluster,
   * and its connections are aborted. Use this method to test how other nodes handle a failure.
   */
  public abstract CompletionStage<Done> kill();

  /** Returns a stage that completes when this node has terminated for any reason. */
  public abstract CompletionStage<Done> whenTerminated();

  /**
   * {@inheritDoc}
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public abstract Lane lane(ConsumerSettings consumer, String lane);

  /**
   * Returns the event consumers of this node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract NodeConsumers consumers();

  /**
   * Returns the clients with which the test kit calls as an authenticated user.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract ServiceClients clientsAs(String identity, String... roles);

  /**
   * Returns the steps with which the test kit resets the stored state.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract StateReset stateReset();

  /**
   * Returns the effective policies of this node. A policy change applies to all subsequent calls.
   * However, the codec, execution model and number of instances are read only once, when a service
   * is first called or hosted.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract ConfiguredPolicies policies();

  /**
   * Returns the metrics of this node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract CallMetrics metrics();

  /**
   * Returns the reasons for which the readiness probe fails.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract List<String> notReadyReasons();
}
