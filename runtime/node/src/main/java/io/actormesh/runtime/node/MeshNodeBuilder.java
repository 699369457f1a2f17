package io.actormesh.runtime.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.MessageHandler;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.health.HealthCheck;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.HttpFailure;
import io.actormesh.runtime.ingress.IngressRoutes;
import io.actormesh.runtime.view.View;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jetbrains.annotations.ApiStatus;

/**
 * A builder that configures and starts a {@link MeshNode}. Not thread-safe.
 *
 * <pre>{@code
 * MeshNode node = MeshNode.builder()
 *     .host(Greeter.CONTRACT, Greeter::create)
 *     .host(CounterEntity.ENTITY, Placement.keyed("id"))
 *     .expose(Greeter.CONTRACT, http -> http.get("/greet/{name}", Greet.class))
 *     .start();
 * }</pre>
 *
 * <table>
 *   <caption>The forms of a service</caption>
 *   <tr><th>Form</th><th>Use it for</th><th>Method</th></tr>
 *   <tr>
 *     <td>Actor</td>
 *     <td>In-memory state, timers, children or ordered messages</td>
 *     <td>{@link #host(ServiceContract, Supplier)}, optionally with a {@link Placement}</td>
 *   </tr>
 *   <tr>
 *     <td>Functions</td>
 *     <td>Stateless handlers that query a database or call other services</td>
 *     <td>{@link #hostWith(ServiceContract, Function)} with {@link ServiceClients#handlers}</td>
 *   </tr>
 *   <tr>
 *     <td>{@link DurableEntity}</td>
 *     <td>Stored state for each key, such as a cart or an account</td>
 *     <td>{@link #host(DurableEntity, KeyedPlacement)}</td>
 *   </tr>
 *   <tr>
 *     <td>{@link Workflow}</td>
 *     <td>A process with steps, compensations, signals and timeouts</td>
 *     <td>{@link #host(Workflow)}</td>
 *   </tr>
 * </table>
 */
public abstract class MeshNodeBuilder {

  /**
   * Only the runtime extends this class.
   *
   * @hidden
   */
  @ApiStatus.Internal
  protected MeshNodeBuilder() {}

  /**
   * Hosts a stateless service on this node, unless {@code MESH_SERVICES} excludes it.
   *
   * <p>The policy's {@code instances} sets the number of actors. The default is 1.
   *
   * @param behavior creates the behavior of an actor; called for each actor and on each restart.
   *     Create shared resources, such as a connection pool, outside of it
   */
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder host(ServiceContract<C> contract, Supplier<Behavior<C>> behavior) {
    return hostWith(contract, clients -> behavior.get());
  }

  /**
   * Hosts a stateless service that calls other services, or that consists of {@linkplain
   * ServiceClients#handlers functions}. It otherwise behaves like {@link #host(ServiceContract,
   * Supplier)}.
   *
   * @param behavior creates the behavior of an instance, given access to the clients of other
   *     services
   */
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder hostWith(
      ServiceContract<C> contract, Function<ServiceClients, Behavior<C>> behavior) {
    return hostWith(contract, Placement.everywhere(), behavior);
  }

  /**
   * Hosts a service with the given placement.
   *
   * @param placement the placement, such as {@link Placement#single()}; must be the same on every
   *     node that hosts the service
   * @param behavior creates the behavior of an instance; called when an instance starts on this
   *     node
   */
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder host(
      ServiceContract<C> contract, Placement placement, Supplier<Behavior<C>> behavior) {
    return hostWith(contract, placement, clients -> behavior.get());
  }

  /**
   * Hosts a service with the given placement, like {@link #host(ServiceContract, Placement,
   * Supplier)}, and gives its behavior access to the clients of other services.
   */
  @CanIgnoreReturnValue
  public abstract <C> MeshNodeBuilder hostWith(
      ServiceContract<C> contract,
      Placement placement,
      Function<ServiceClients, Behavior<C>> behavior);

  /**
   * Hosts a keyed service, which has one actor (entity) per key. For stored state, prefer {@link
   * #host(DurableEntity, KeyedPlacement)}, unless the entity needs timers, a stash or calls.
   *
   * @param placement the result of {@link Placement#keyed}; must be the same on every node that
   *     hosts the service
   * @param behavior creates the behavior of the entity with the given key; called when this node
   *     receives a call for a key whose entity is not running
   */
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder host(
      ServiceContract<C> contract,
      KeyedPlacement placement,
      Function<String, Behavior<C>> behavior) {
    return hostWith(contract, placement, (clients, key) -> behavior.apply(key));
  }

  /**
   * Hosts a keyed service, like {@link #host(ServiceContract, KeyedPlacement, Function)}, and gives
   * its entities access to the clients of other services.
   */
  @CanIgnoreReturnValue
  public abstract <C> MeshNodeBuilder hostWith(
      ServiceContract<C> contract,
      KeyedPlacement placement,
      BiFunction<ServiceClients, String, Behavior<C>> behavior);

  /**
   * Declares a view, which {@link ServiceClients#view} can then query. Every node that hosts the
   * view's source must declare it, because each node applies the events of its own keys. A node
   * that does not host the source only queries the view, and must use the same database.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder view(View<?> view);

  /**
   * Adds a consumer of the events of a keyed, event-sourced service that this builder hosts. The
   * handler runs on the node that holds the event's key, so declare the consumer on every node that
   * hosts the service. If {@code MESH_SERVICES} excludes the service, it also excludes the
   * consumer.
   *
   * <pre>{@code
   * .consume(
   *     EventConsumer.fromNow("order-mail", Orders.CONTRACT, OrderPlaced.class),
   *     (event, clients) ->
   *         clients.client(Mail.CONTRACT).<Done>ask(replyTo -> new Confirm(event.key(), replyTo)))
   * }</pre>
   */
  @CanIgnoreReturnValue
  public abstract <E> MeshNodeBuilder consume(EventConsumer<E> consumer, EventHandler<E> handler);

  /**
   * Hosts a keyed service whose entities are pure functions. The placement needs no {@link
   * KeyedPlacement#storing}, because the entity declares its types. A call that has an idempotency
   * key, or that belongs to a delivery or a reminder, persists its events only once.
   */
  @CanIgnoreReturnValue
  public abstract <C> MeshNodeBuilder host(DurableEntity<C, ?, ?> entity, KeyedPlacement placement);

  /**
   * Hosts a workflow as a keyed service with the workflow's name, unless {@code MESH_SERVICES}
   * excludes it. Callers do not need this method.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder host(Workflow<?> workflow);

  /**
   * Exposes a workflow under {@code /<name>/{id}}, with routes that start, signal, cancel, retry,
   * query and await an instance. Any node of the mesh may host the workflow.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder expose(Workflow<?> workflow);

  /**
   * Exposes the lanes of a workflow under {@code /<name>/-/lanes/{lane}}, with routes that limit,
   * pause and resume a lane, and that list and retry its failed instances. They affect the jobs of
   * all callers, so restrict them with an access rule for {@code <name>/lane-*}.
   *
   * @throws IllegalArgumentException if the workflow has neither lanes nor retries
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder exposeLanes(Workflow<?> workflow);

  /**
   * Hosts a topic on this node, unless {@code MESH_SERVICES} excludes its name. The topic's
   * messages are stored in the database that is configured under {@code actormesh.state}, which all
   * its hosts must share. Publishers and subscribers need neither this method nor a database.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder host(Topic<?> topic);

  /**
   * Subscribes a service that this builder hosts to a topic, which any node of the mesh may host.
   * Each message is passed to the handler at least once, on one of the nodes that declare the
   * subscription. If {@code MESH_SERVICES} excludes the service, it also excludes the subscription.
   *
   * <pre>{@code
   * .subscribe(
   *     Subscription.fromNow(PLACED, Mail.CONTRACT),
   *     (message, mail) -> mail.<Done>ask(replyTo -> new Confirm(message.value(), replyTo)))
   * }</pre>
   */
  @CanIgnoreReturnValue
  public abstract <T, C> MeshNodeBuilder subscribe(
      Subscription<T, C> subscription, MessageHandler<T, C> handler);

  /**
   * Adds a health check for a service. While any check of a service fails on a node, the service's
   * instances on that node receive no calls, and callers use the instances on other nodes. The
   * check runs periodically for as long as this node hosts the service. The {@code health} section
   * of the service's policy sets the interval, which is 5 seconds by default.
   *
   * @param name the name of the check, such as {@code database}; reported along with its result
   * @throws IllegalArgumentException if the service already has a check with this name
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder check(
      ServiceContract<?> contract, String name, HealthCheck check);

  /**
   * Exposes a service to HTTP clients. Each operation is available at {@code POST
   * /{service}/{operation}}.
   */
  @CanIgnoreReturnValue
  public abstract <C> MeshNodeBuilder expose(ServiceContract<C> contract);

  /**
   * Exposes a service to HTTP clients, through the declared routes only. See {@link
   * io.actormesh.runtime.ingress.RouteBuilder#withDefaultRoutes()} for gRPC and {@code MeshClient}.
   *
   * @throws io.actormesh.runtime.ingress.RouteException if any route is invalid; the message lists
   *     all problems
   */
  @CanIgnoreReturnValue
  public abstract <C> MeshNodeBuilder expose(ServiceContract<C> contract, IngressRoutes<C> routes);

  /**
   * Serves a plain handler on the ingress port, for a protocol that a contract cannot describe. The
   * ingress's authentication, access rules, rate limits and origin check apply to it.
   *
   * <pre>{@code
   * .route("GET /orders/{id}/total", (request, clients) -> {
   *   String id = request.pathParameter("id");
   *   Order order = clients.client(Orders.CONTRACT).<Order>ask(replyTo -> new Get(id, replyTo)).toCompletableFuture().get();
   *   return HttpResponse.create().withEntity(order.total().toString());
   * })
   * }</pre>
   *
   * <p>Among handlers and contracts alike, a literal takes precedence over a parameter, and a
   * parameter over the rest of a path, which may be empty. A trailing slash is ignored. Two routes
   * with the same method and shape fail the start. Pekko HTTP routes receive the remaining
   * requests.
   *
   * <p>The method can also be {@code HEAD}, {@code OPTIONS} or a WebDAV method. Unless they are
   * declared, {@code HEAD} runs the handler for {@code GET}, and {@code OPTIONS} lists the path's
   * methods. The ingress answers the preflight requests of allowed origins itself, so list the
   * protocol's headers in {@code ingress.cors}.
   *
   * @param route a method and a path template, in which {@code {name}} matches one segment and a
   *     final {@code {*name}} the rest of the path. If several routes match, the most specific one
   *     applies
   * @param handler the function, or {@link RouteHandler#async} for one that returns a stage
   * @throws io.actormesh.runtime.ingress.RouteException if the route is invalid
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder route(String route, RouteHandler handler);

  /**
   * Serves the application's own Pekko HTTP routes on the ingress port, under the ingress's
   * authentication, access rules and limits. They receive the requests that match no route of an
   * exposed service. If this method is called more than once, the routes are tried in that order.
   *
   * <p>The node calls each function once, before it opens the port. Plain handlers and the API
   * documentation also take precedence. With {@code pekko.http.server.transparent-head-requests}, a
   * rejected HEAD request is tried again as GET.
   *
   * <p>The ingress sets {@code Connection}, {@code X-Request-Id}, the trace headers and, if
   * configured, the CORS headers. It ignores a route's values with a warning, and sends no {@code
   * Server} header and no trailers.
   *
   * <pre>{@code
   * .routes(context -> path("ping", () -> complete("pong")))
   * }</pre>
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder routes(HttpRoutes routes);

  /** Sets the function that authenticates the requests of the ingress. */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder authenticator(HttpAuthenticator authenticator);

  /**
   * Sets the function that authenticates the requests of the ingress, and tells clients where it
   * expects their credentials.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder authenticator(
      List<AuthenticationScheme> schemes, HttpAuthenticator authenticator);

  /** Sets the function that turns each {@link HttpFailure} into a response. It must not block. */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder errorResponses(Function<HttpFailure, HttpResponse> responses);

  /**
   * Sets the function that turns each {@link HttpFailure} into a response, and describes its
   * responses in the OpenAPI document.
   *
   * @param body the type of the JSON body of all those responses
   * @param statuses all statuses that the function returns, or none if it keeps the default ones
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder errorResponses(
      Class<?> body, Function<HttpFailure, HttpResponse> responses, int... statuses);

  /**
   * Sets the application's {@link OpenTelemetry} instance as the source of the node's spans. That
   * instance controls sampling and export, and the {@code actormesh.tracing} settings are ignored.
   * The application is responsible for closing the instance after the node has terminated.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder openTelemetry(OpenTelemetry instance);

  /**
   * Overrides the application's configuration with the given settings, as if they were appended to
   * {@code application.conf}. System properties and {@code MESH_*} environment variables take
   * precedence over these settings. If this method is called more than once, the settings are
   * merged and the last value of each key wins.
   *
   * <pre>{@code
   * .config(ConfigFactory.parseString("actormesh.ingress.port = 9000"))
   * }</pre>
   *
   * <p>A complete configuration, that is, {@code ConfigFactory.load()} or a configuration that
   * falls back to it, replaces the application's configuration instead.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder config(Config settings);

  /**
   * Sets the name of the actor system, which is {@code actormesh} by default. All nodes of a mesh
   * must use the same name, so changing it requires stopping all nodes.
   *
   * @throws IllegalArgumentException if Pekko does not allow the name
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder systemName(String name);

  /**
   * Sets the guardian behavior, which a Pekko application passes to {@code ActorSystem.create}.
   * {@link MeshNode#guardian()} returns its reference.
   *
   * <p>The guardian starts after the node has joined the cluster and started its services, and
   * before the node is ready. If its setup throws an exception, the node fails to start. If it
   * stops or fails later, or if the application calls {@code system.terminate()}, the node drains
   * and terminates.
   *
   * @throws IllegalStateException if a guardian is already set
   */
  @CanIgnoreReturnValue
  public MeshNodeBuilder guardian(Behavior<?> behavior) {
    Objects.requireNonNull(behavior, "behavior");
    return guardianWith(clients -> behavior);
  }

  /**
   * Sets the guardian like {@link #guardian(Behavior)}, and gives it access to the clients of the
   * mesh's services.
   *
   * @param behavior creates the guardian behavior; called once
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder guardianWith(
      Function<ServiceClients, ? extends Behavior<?>> behavior);

  /**
   * Adds a Pekko {@link Setup} to the actor system, such as a {@code SerializationSetup}, a {@code
   * JacksonObjectMapperProviderSetup} or an {@code ExtensionSetup}.
   *
   * @throws IllegalArgumentException if a setup of the same class was already added, or if the
   *     setup is a {@code BootstrapSetup}; use {@link #config} instead
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder setup(Setup setup);

  /**
   * Allows this node to read a service's persisted events through Pekko's read journal, even if the
   * node does not host that service. The node connects to the database that is configured under
   * {@code actormesh.state}.
   *
   * @param service the name of the service
   * @param types the types that the service declares with {@link KeyedPlacement#storing}
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder reading(String service, Class<?>... types);

  /**
   * Allows this node to read a service's events like {@link #reading(String, Class...)}, with the
   * type conversions of its contract.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder reading(ServiceContract<?> service, Class<?>... types);

  /**
   * Sets the environment variables to use instead of those of the process. Only {@code MESH_*}
   * variables are read.
   */
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder environment(Map<String, String> variables);

  /**
   * Starts the node, and blocks until it has joined the cluster and its services are known to every
   * reachable node.
   *
   * <p>If {@code actormesh.training} is on, this method and {@link #startAsync} do not return. They
   * run an isolated node for a class archive or an AOT cache, and then exit the JVM.
   *
   * @throws StartException if the node fails to start or to join the cluster; the message lists the
   *     problems and how to fix them
   * @throws io.actormesh.runtime.config.ConfigurationException if the configuration is invalid; the
   *     message lists all problems
   */
  @SuppressForbidden(
      "start is called from the main thread, which only waits for the node to be ready")
  public MeshNode start() {
    try {
      return startAsync().toCompletableFuture().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  /**
   * Starts the node like {@link #start}, but without waiting for it to become ready. If the
   * configuration is invalid, this method throws the exception instead of returning a failed stage.
   */
  public abstract CompletionStage<MeshNode> startAsync();

  /**
   * Performs a training run and exits the JVM if {@code actormesh.training} is on. Launchers call
   * this method before they resolve the configuration, which can fail without production secrets.
   *
   * @param overrides settings that take precedence over all but the environment variables
   * @hidden
   */
  @ApiStatus.Internal
  public abstract void trainIfRequested(Config overrides);

  /**
   * Validates the configuration like {@link #start}, and returns its warnings without starting a
   * node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract List<Finding> validate();

  /**
   * Returns whether the node exposes a service, or has plain handlers or Pekko HTTP routes.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract boolean hasRoutes();

  /**
   * Returns the contracts of the hosted and the exposed services.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public abstract List<ServiceContract<?>> contracts();

  /**
   * Makes the node follow the lifecycle of a container.
   *
   * @hidden
   */
  @ApiStatus.Internal
  @CanIgnoreReturnValue
  public abstract MeshNodeBuilder container(NodeContainer container);
}
