package io.actormesh.runtime.node.assembly;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.VersionCheck;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.MessageHandler;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.health.HealthCheck;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.HttpFailure;
import io.actormesh.runtime.ingress.IngressRoutes;
import io.actormesh.runtime.ingress.openapi.MappedErrors;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.HttpAuthenticator;
import io.actormesh.runtime.node.HttpRoutes;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.NodeContainer;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.RouteHandler;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.feature.Feature;
import io.actormesh.runtime.node.plan.ApplicationConfig;
import io.actormesh.runtime.node.plan.DeclaredConsumer;
import io.actormesh.runtime.node.plan.HandlerProcessor;
import io.actormesh.runtime.node.plan.HostedWorkflow;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.WorkflowRoutes;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.warmup.ClassPreloader;
import io.actormesh.runtime.workflow.WorkflowPlan;
import io.opentelemetry.api.OpenTelemetry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link MeshNodeBuilder}, which collects the declarations of a node. */
public final class NodeBuilder extends MeshNodeBuilder {

  private final List<Hosting<?>> hostings = new ArrayList<>();
  private final List<DurableEntity<?, ?, ?>> entities = new ArrayList<>();
  private final List<WorkflowPlan> workflows = new ArrayList<>();
  private final List<ExposedService<?>> exposed = new ArrayList<>();
  private final Set<Workflow<?>> exposedInstances = new HashSet<>();
  private final Set<Workflow<?>> exposedLanes = new HashSet<>();
  private final List<HttpRoutes> httpRoutes = new ArrayList<>();
  private final Map<String, Map<String, HealthCheck>> checks = new TreeMap<>();
  private final Map<String, List<Class<?>>> readTypes = new TreeMap<>();
  private final List<DeclaredConsumer> consumers = new ArrayList<>();
  private final ApplicationConfig application = new ApplicationConfig();
  private Map<String, String> environment = System.getenv();
  private Consumer<String> observer = part -> {};
  private @Nullable OpenTelemetry openTelemetry;

  @Override
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder hostWith(
      ServiceContract<C> contract,
      Placement placement,
      Function<ServiceClients, Behavior<C>> behavior) {
    hostings.add(new Hosting<>(Objects.requireNonNull(contract, "contract"), placement, behavior));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder hostWith(
      ServiceContract<C> contract,
      KeyedPlacement placement,
      BiFunction<ServiceClients, String, Behavior<C>> behavior) {
    Objects.requireNonNull(contract, "contract");
    hostings.add(new Hosting<>(contract, Placement.everywhere(), Optional.of(placement), behavior));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder view(View<?> view) {
    application.addView(Objects.requireNonNull(view, "view"));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <E> MeshNodeBuilder consume(EventConsumer<E> consumer, EventHandler<E> handler) {
    consumers.add(HandlerProcessor.declare(consumer, Objects.requireNonNull(handler, "handler")));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder host(DurableEntity<C, ?, ?> entity, KeyedPlacement placement) {
    return hostEntity(entity, placement, true, entity::withoutSnapshots);
  }

  @CanIgnoreReturnValue
  private <C> MeshNodeBuilder hostEntity(
      DurableEntity<C, ?, ?> entity,
      KeyedPlacement placement,
      boolean deduplicatesAll,
      UnaryOperator<List<StoredType>> essential) {
    entities.forEach(entity::requireDistinctIds);
    entities.add(entity);
    hostings.add(
        new Hosting<>(
            entity.contract(),
            Placement.everywhere(),
            Optional.of(entity.storedIn(placement)),
            (clients, key) -> entity.behavior(key, true),
            deduplicatesAll,
            essential));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder host(Workflow<?> workflow) {
    HostedWorkflow hosted = new HostedWorkflow(Objects.requireNonNull(workflow, "workflow"));
    workflows.add(workflow.plan());
    consumers.add(hosted.consumer());
    // Each operation of a workflow is idempotent, so it needs no stored key.
    return hostEntity(
        hosted.entity(), Placement.keyed("id"), false, events -> workflow.plan().storedTypes());
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder expose(Workflow<?> workflow) {
    return exposeWorkflow(workflow, exposedInstances);
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder exposeLanes(Workflow<?> workflow) {
    if (workflow.plan().lanes().isEmpty() && !workflow.plan().hasRetries()) {
      throw new IllegalArgumentException(
          "The "
              + workflow
              + " has neither lanes nor retries. Declare them, or remove exposeLanes");
    }
    return exposeWorkflow(workflow, exposedLanes);
  }

  /** Replaces an earlier exposure, because a service has one set of routes. */
  private MeshNodeBuilder exposeWorkflow(Workflow<?> workflow, Set<Workflow<?>> part) {
    part.add(Objects.requireNonNull(workflow, "workflow"));
    exposed.removeIf(earlier -> earlier.contract().equals(workflow.contract()));
    exposed.add(
        WorkflowRoutes.of(
            workflow, exposedInstances.contains(workflow), exposedLanes.contains(workflow)));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder host(Topic<?> topic) {
    application.topics().host(Objects.requireNonNull(topic, "topic"));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <T, C> MeshNodeBuilder subscribe(
      Subscription<T, C> subscription, MessageHandler<T, C> handler) {
    application
        .topics()
        .subscribe(
            Objects.requireNonNull(subscription, "subscription"),
            Objects.requireNonNull(handler, "handler"));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder check(ServiceContract<?> contract, String name, HealthCheck check) {
    Map<String, HealthCheck> checksByName =
        checks.computeIfAbsent(contract.name(), service -> new TreeMap<>());
    if (checksByName.putIfAbsent(name, check) != null) {
      throw new IllegalArgumentException(
          "name: '"
              + name
              + "' (expected: a name that is unique among the health checks of "
              + contract.name()
              + ")");
    }
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder expose(ServiceContract<C> contract) {
    exposed.add(ExposedService.of(contract));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public <C> MeshNodeBuilder expose(ServiceContract<C> contract, IngressRoutes<C> routes) {
    exposed.add(ExposedService.of(contract, routes));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder route(String route, RouteHandler handler) {
    application.http = application.http.withHandler(route, handler);
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder routes(HttpRoutes routes) {
    httpRoutes.add(Objects.requireNonNull(routes, "routes"));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder authenticator(HttpAuthenticator authenticator) {
    application.http = application.http.withAuthenticator(authenticator, List.of());
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder authenticator(
      List<AuthenticationScheme> schemes, HttpAuthenticator authenticator) {
    application.http = application.http.withAuthenticator(authenticator, List.copyOf(schemes));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder errorResponses(Function<HttpFailure, HttpResponse> responses) {
    application.http = application.http.withErrors(responses, MappedErrors.UNDECLARED);
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder errorResponses(
      Class<?> body, Function<HttpFailure, HttpResponse> responses, int... statuses) {
    application.http = application.http.withErrors(responses, MappedErrors.of(body, statuses));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder openTelemetry(OpenTelemetry instance) {
    openTelemetry = instance;
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder config(Config settings) {
    application.add(settings);
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder systemName(String name) {
    application.setSystem(application.system().withName(name));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder guardianWith(Function<ServiceClients, ? extends Behavior<?>> behavior) {
    application.setSystem(application.system().withGuardian(behavior));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder setup(Setup setup) {
    application.setSystem(application.system().withSetup(setup));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder reading(String service, Class<?>... types) {
    readTypes.put(service, List.of(types));
    return this;
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder reading(ServiceContract<?> service, Class<?>... types) {
    application.readConversions().put(service.name(), service.conversions());
    return reading(service.name(), types);
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder environment(Map<String, String> variables) {
    environment = Map.copyOf(variables);
    return this;
  }

  @Override
  public CompletionStage<MeshNode> startAsync() {
    trainIfRequested(ConfigFactory.empty());
    requireCompatibleLibraries();
    ClassPreloader preloader = ClassPreloader.start();
    try {
      Externals.allowHostHeader();

      return NodeStart.start(plan(), new StartedParts(Timers.system(), observer));
    } finally {
      // Preloading is no longer useful, because the synchronous part of startup has either
      // completed or failed.
      preloader.stop();
    }
  }

  @Override
  public void trainIfRequested(Config overrides) {
    if (application.requestsTraining(overrides, environment)) {
      TrainingRun.runAndExit(contracts(), hostings);
    }
  }

  /** Returns the implementation of a builder. */
  public static NodeBuilder of(MeshNodeBuilder builder) {
    return (NodeBuilder) builder;
  }

  public NodePlan plan() {
    return NodePlan.of(
        application,
        environment,
        hostings,
        readTypes,
        consumers,
        exposed,
        httpRoutes,
        checks,
        openTelemetry,
        Feature::validateAll);
  }

  @Override
  public List<Finding> validate() {
    return plan().warnings();
  }

  /**
   * Verifies that the library versions on the class path are compatible. Runs first because every
   * later step uses these libraries.
   */
  private static void requireCompatibleLibraries() {
    List<String> conflicts =
        VersionCheck.checkCoreLibraries(MeshNodeBuilder.class.getClassLoader());
    if (!conflicts.isEmpty()) {
      throw new StartException("Incompatible library versions on the class path.", conflicts, null);
    }
  }

  /**
   * Sets a listener that receives the name of each started component and startup step. Tests use it
   * to observe startup and to inject failures.
   */
  @CanIgnoreReturnValue
  MeshNodeBuilder observer(Consumer<String> listener) {
    observer = listener;
    return this;
  }

  @Override
  public boolean hasRoutes() {
    return !exposed.isEmpty() || !httpRoutes.isEmpty() || application.http.handlers() != null;
  }

  @Override
  public List<ServiceContract<?>> contracts() {
    Map<String, ServiceContract<?>> contracts = new TreeMap<>();
    hostings.forEach(hosting -> contracts.put(hosting.contract().name(), hosting.contract()));
    // A lambda here would load the ingress classes, which may not be on the class path.
    for (ExposedService<?> service : exposed) {
      contracts.put(service.contract().name(), service.contract());
    }
    return List.copyOf(contracts.values());
  }

  @Override
  @CanIgnoreReturnValue
  public MeshNodeBuilder container(NodeContainer container) {
    application.setContainer(container);
    return this;
  }
}
