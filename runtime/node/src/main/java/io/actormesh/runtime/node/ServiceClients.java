package io.actormesh.runtime.node;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.TopicPublisher;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.throttle.Rate;
import java.time.InstantSource;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Flow;
import org.jetbrains.annotations.ApiStatus;

/**
 * Provides the clients that a service uses to call other services. Calls made through these clients
 * identify that service as the caller, including calls that it initiates itself, for example from a
 * timer.
 */
public interface ServiceClients {

  /**
   * Returns the client for a service, regardless of where the service runs. Repeated calls return
   * the same client.
   */
  <C> ServiceClient<C> client(ServiceContract<C> contract);

  /**
   * Returns the client for an HTTP service outside the mesh. Repeated calls return the same client.
   *
   * @param service the name of the service under {@code actormesh.external}; a service that is not
   *     configured there is looked up by this name and uses the default settings
   */
  ExternalClient external(String service);

  /**
   * Returns clients of all kinds that are bound to a request: for services, external services,
   * topics, views and entities. They are cheap to create.
   *
   * @throws IllegalArgumentException if this process has not received the request
   * @see ServiceClient#forRequest
   */
  default ServiceClients forRequest(MeshRequest request) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement forRequest");
  }

  /**
   * Returns clients that are bound to the request of a reply reference; see {@link #forRequest}.
   */
  default ServiceClients onBehalfOf(ActorRef<?> replyTo) {
    return forRequest(MeshRequest.of(replyTo));
  }

  /** Returns clients whose calls belong to no request; see {@link ServiceClient#asService}. */
  default ServiceClients asService() {
    return forRequest(MeshRequest.none());
  }

  /**
   * Returns a builder for a service whose handlers are functions. Each function receives these
   * clients, bound to its request.
   */
  default <C> ServiceHandlers<C> handlers(ServiceContract<C> contract) {
    return new ServiceHandlers<>(contract, this);
  }

  /**
   * Returns a flow that limits a stream to a mesh-wide quota, in which each element costs one
   * permit. See {@link #throttle(String, Rate, ToLongFunction)} for the details.
   *
   * <pre>{@code
   * source.via(node.throttle("partner", Rate.perSecond(100)))
   * }</pre>
   */
  default <T> Flow<T, T, NotUsed> throttle(String name, Rate rate) {
    return throttle(name, rate, element -> 1);
  }

  /**
   * Returns a flow that limits a stream to a mesh-wide quota. All streams that use the same name,
   * on any node and in any service, share the rate. The flow backpressures, keeps the order of the
   * elements and drops none. It can be materialized any number of times.
   *
   * <p>Each node enforces its share locally, and unused shares move to the nodes that need them.
   * The total may briefly exceed the rate while shares move. If nodes declare different rates for
   * one name, the lowest rate and the lowest burst apply, and the nodes report a warning.
   *
   * <p>The stream fails with an {@link IllegalStateException} when this node stops or is removed
   * from the mesh.
   *
   * <p>The equal share is the rate divided by the number of nodes, including those without a
   * stream. Nodes that need more get equal parts of the unused rate, regardless of how many streams
   * each runs. With steady demand, the total is within 1% of the rate. These are the causes and
   * sizes of a brief excess:
   *
   * <ul>
   *   <li>Bursts add the burst, plus one element per node.
   *   <li>Late timers add the permits that became due meanwhile. That is normally less than 50 ms
   *       of the rate, and about 1 second after a long JVM pause.
   *   <li>A node that joins or starts a stream adds its equal share, normally for 200 ms.
   *   <li>Compensation for unused permits adds 10% of the rate until they are consumed.
   *   <li>A partition adds 1 second of the rate while the leases expire. Until all nodes have
   *       detected it, the nodes that cannot reach the quota's coordinator add their equal shares.
   *       After the majority has removed the other side, that side adds its part, at most half of
   *       the rate.
   * </ul>
   *
   * <p>A node announces its rate and burst while it uses the quota or has a conflict. They expire 5
   * seconds after the last announcement, unless the node is unreachable. Stream quotas are
   * independent of the quotas in a service's policy.
   *
   * @param name the name of the quota; the node keeps a quota until it stops, so do not derive
   *     names from an unbounded set of values
   * @param rate the limit for the whole mesh; its burst is divided equally among the nodes
   * @param cost returns the number of permits that an element uses, which must not be negative; an
   *     element may cost more than the burst, and then delays the following elements
   * @throws IllegalArgumentException if the name is blank, or if this node has already declared the
   *     name with a different rate
   */
  default <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    throw new UnsupportedOperationException(
        "This ServiceClients instance does not provide access to the stream quota " + name);
  }

  /** Returns a publisher for a topic, regardless of where the topic is hosted. */
  default <T> Publisher<T> publisher(Topic<T> topic) {
    return new TopicPublisher<>(topic, client(topic.contract()));
  }

  /**
   * Returns the reminders of the calling service's entities. The service must be a keyed service
   * with persistent state.
   *
   * @param contract the contract of the service that received this {@code ServiceClients} instance
   */
  default <C> Reminders<C> reminders(ServiceContract<C> contract) {
    throw new UnsupportedOperationException(
        "Reminders are available only through the ServiceClients of the hosted service "
            + contract.name());
  }

  /**
   * Returns the application clock. Read it instead of {@code Instant.now()}, so that a test can
   * advance the time. In production, it is the node's system clock. In a test mesh, it advances
   * together with reminders, event timestamps, redelivery delays and retention.
   *
   * <p>Pass the clock itself to a behavior, so that a unit test can substitute {@link
   * InstantSource#fixed}. The clock is thread-safe and never blocks. The default implementation
   * returns the system clock.
   */
  default InstantSource clock() {
    return InstantSource.system();
  }

  /**
   * Returns the client that queries a view.
   *
   * @throws IllegalArgumentException if this node does not declare the view with {@link
   *     MeshNodeBuilder#view}
   */
  default <R> ViewClient<R> view(View<R> view) {
    throw new UnsupportedOperationException(
        "This ServiceClients instance does not provide access to the " + view);
  }

  /**
   * Returns the fencing token of the singleton instance whose factory received this object. The
   * token exceeds that of every earlier instance, so a data store can reject the writes of an
   * instance that has been replaced. It stays the same when the actor restarts after a failure.
   *
   * <p>Tokens are at least the epoch milliseconds, so they also increase across a restart of the
   * whole mesh, unless the clock is set back.
   *
   * @throws UnsupportedOperationException if this object does not belong to a singleton service
   */
  default long fencingToken() {
    throw new UnsupportedOperationException(
        "Only a singleton service has a fencing token. Call fencingToken() on the ServiceClients"
            + " that the factory of hostWith(contract, Placement.single(), factory) receives.");
  }

  /** Returns the API to list, inspect, passivate and erase the entities of a keyed service. */
  default Entities entities(String service) {
    throw new UnsupportedOperationException(
        "This ServiceClients instance does not provide access to the entities of " + service);
  }

  /**
   * Returns a lane of a consumer, which any node may run. Callers other than its source service
   * need the operations {@code lanes.read} and {@code lanes.manage} in that service's access rules.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  default Lane lane(EventConsumer<?> consumer, String name) {
    return lane(consumer.settings(), name);
  }

  /**
   * Returns a lane of a subscription. Callers other than the subscriber need the operations {@code
   * lanes.read} and {@code lanes.manage} in the topic's access rules.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  default Lane lane(Subscription<?, ?> subscription, String name) {
    return lane(subscription.settings(), name);
  }

  /**
   * Returns a lane of the consumer with the given settings.
   *
   * @hidden
   */
  @ApiStatus.Internal
  default Lane lane(ConsumerSettings consumer, String name) {
    throw new UnsupportedOperationException(
        "This ServiceClients instance does not provide access to the lanes of " + consumer.name());
  }
}
