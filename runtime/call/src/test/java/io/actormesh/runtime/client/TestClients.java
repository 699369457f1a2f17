package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.Endpoint;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.layer.CallLayers;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.LocalLink;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.EdgeSnapshot;
import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.test.VirtualTime;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The clients of a single node, running in virtual time. The instances of {@link TestContract} are
 * simulated on the same node, and the test defines their behavior.
 */
public final class TestClients implements AutoCloseable {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);

  /** The only group that the node belongs to. */
  static final String LOCAL_GROUP = "zone:here";

  /** The numbers of the instances that received a call, in call order. */
  public final List<Integer> called = new ArrayList<>();

  /** The attempt number of each received call, in call order. */
  final List<Integer> attempts = new ArrayList<>();

  /** The downstream overload levels observed by the services of this node. */
  public final OverloadPropagation overloadPropagation = new OverloadPropagation();

  final CallTap tap = new CallTap(() -> 0, true);

  public final Clients clients;
  private final ConfiguredPolicies configured;
  private final ActorSystem<?> system;
  private final VirtualTime time;
  private final EndpointDirectory directory;
  private final CallMetrics metrics;
  private Consumer<InboundCall> service = call -> complete(call, Optional.empty());
  private long version;

  /** Whether the node has no majority. */
  boolean lacksMajority;

  private boolean singleton;

  /** The link that replaces the working link to an endpoint, if any. */
  Function<Endpoint, Optional<Link>> brokenLinks = endpoint -> Optional.empty();

  /**
   * Creates the clients with a new virtual clock.
   *
   * @param policies the content of the {@code actormesh.services} section
   */
  public TestClients(ActorSystem<?> system, String policies) {
    this(system, policies, new VirtualTime());
  }

  /** Creates the clients with a clock that may be shared with other nodes. */
  public TestClients(ActorSystem<?> system, String policies, VirtualTime time) {
    this(system, policies, time, true);
  }

  /**
   * Creates the clients.
   *
   * @param faults whether fault injection is enabled
   */
  TestClients(ActorSystem<?> system, String policies, VirtualTime time, boolean faults) {
    this.system = system;
    this.time = time;
    configured =
        ConfiguredPolicies.load(
            ConfigFactory.parseString(
                    "actormesh.groups.blue.colour = blue\nactormesh.services {\n"
                        + policies
                        + "\n}")
                .withFallback(ConfigFactory.parseResources("reference.conf"))
                .resolve());
    SplittableRandom random = new SplittableRandom(5);
    directory =
        new EndpointDirectory(
            snapshot(),
            new Balancers(random),
            service -> new OutlierDetector(random, EjectionListener.NONE),
            service -> configured.of(service).current().route(configured.groups()),
            time::nowNanos);
    metrics = new CallMetrics(time, TelemetrySettings.DEFAULTS);
    LocalLink link = new LocalLink(this::handleCall, time);
    clients =
        CallLayers.clients(
            new ClientEnvironment(
                new ClientEnvironment.Node("home", time, random, faults, LOCAL_GROUP::equals),
                new ClientEnvironment.Routing(
                    directory::route,
                    endpoint -> brokenLinks.apply(endpoint).orElse(link),
                    configured,
                    new QuotaNode("home", time.nowNanos()),
                    () ->
                        lacksMajority
                            ? Optional.of("This node cannot reach a majority of the mesh's nodes.")
                            : Optional.empty()),
                new ClientEnvironment.Encoding(
                    Codecs::named,
                    UnpooledByteBufAllocator.DEFAULT,
                    new ClientStreams(
                        new StreamRunner(system, "pekko.actor.default-dispatcher"),
                        UnpooledByteBufAllocator.DEFAULT,
                        Duration.ofSeconds(1)),
                    system.ignoreRef()),
                new ClientEnvironment.Futures(() -> Runnable::run, Runnable::run, 1),
                new ClientEnvironment.Observation(
                    metrics, replyTo -> Optional.empty(), overloadPropagation, tap, null)));
  }

  /** Declares the service as a singleton. */
  TestClients singleton() {
    singleton = true;
    directory.declareStateful(Set.of("errands"));
    return this;
  }

  /** Replaces the service's instances with instances in the given states, numbered from 0. */
  public TestClients instances(InstanceState... states) {
    directory.accept(snapshot(states));
    return this;
  }

  /**
   * Makes the instances reject each call for which the function returns a refusal, and reply to all
   * other calls.
   */
  public TestClients rejectWith(Function<InboundCall, Optional<Refusal>> refusals) {
    return serve(call -> complete(call, refusals.apply(call)));
  }

  /** Sets the handler that the instances run for each call. */
  public TestClients serve(Consumer<InboundCall> behavior) {
    service = behavior;
    return this;
  }

  /** Rejects the call with the given refusal, or replies to the call if the refusal is empty. */
  public static void complete(InboundCall call, Optional<Refusal> refusal) {
    boolean completed =
        refusal.isPresent()
            ? call.refuse(refusal.get(), LoadReport.NONE)
            : call.replyLocal(new TestContract.Done(call.instance()), false, LoadReport.NONE);
    if (!completed) {
      throw new AssertionError("The call has already completed");
    }
  }

  public static Optional<Refusal> refusal(RefusalReason reason, long retryAfterMillis) {
    return Optional.of(new Refusal(reason, "refused", retryAfterMillis, false));
  }

  public CompletableFuture<TestContract.Done> call(Duration deadline) {
    return clients
        .client(TestContract.CONTRACT)
        .withDeadline(deadline)
        .<TestContract.Done>ask(replyTo -> new TestContract.Run("", replyTo))
        .toCompletableFuture();
  }

  /** Makes a call on behalf of an ingress client with the given route and address. */
  public CompletableFuture<?> callViaIngress(String route, int address) {
    CallOptions options =
        new CallOptions(
            null,
            null,
            "ingress",
            null,
            null,
            address,
            route,
            Baggage.EMPTY,
            null,
            true,
            null,
            0,
            null,
            null,
            null,
            null);
    TestContract.Run message = new TestContract.Run("", system.ignoreRef());
    return clients
        .client(TestContract.CONTRACT)
        .call(TestContract.CONTRACT.operationOf(message), message, options);
  }

  /** Gives the operation of all calls these routes. Must precede the first call. */
  void exposeAt(String... routes) {
    String operation =
        TestContract.CONTRACT.operationOf(new TestContract.Run("", system.ignoreRef())).name();
    configured.exposes(TestContract.CONTRACT.name(), Map.of(operation, List.of(routes)), List.of());
  }

  /** Explains how a call would be routed and retried, without sending the call. */
  CallExplanation explain() {
    TestContract.Run message = new TestContract.Run("", system.ignoreRef());
    return clients
        .client(TestContract.CONTRACT)
        .explain(TestContract.CONTRACT.operationOf(message), message, CallOptions.DEFAULT);
  }

  /** Makes a nested call on behalf of a parent call with the given attempt number. */
  public CompletableFuture<TestContract.Done> nestedCall(int attempt, Duration deadline) {
    return nestedCall(Priority.NORMAL, attempt, deadline);
  }

  /** Makes a nested call on behalf of a parent call with the given priority. */
  public CompletableFuture<TestContract.Done> nestedCall(Priority priority, Duration deadline) {
    return nestedCall(priority, 1, deadline);
  }

  private CompletableFuture<TestContract.Done> nestedCall(
      Priority priority, int attempt, Duration deadline) {
    CallContext context =
        new CallContext(
            "front",
            "ask",
            "home",
            priority,
            time.nowNanos() + deadline.toNanos(),
            attempt,
            null,
            null,
            Baggage.EMPTY);
    return clients
        .client(TestContract.CONTRACT, context)
        .withDeadline(deadline)
        .<TestContract.Done>ask(replyTo -> new TestContract.Run("", replyTo))
        .toCompletableFuture();
  }

  /** Advances the virtual clock and runs the due tasks in order. */
  public void advance(Duration duration) {
    time.advance(duration);
  }

  /** Returns the number of calls that failed after their last attempt, by failure code. */
  Map<String, Long> failureCounts() {
    return metrics.failedCalls().counts().stream()
        .filter(count -> count.service().equals("errands"))
        .collect(Collectors.toMap(FailedCalls.Count::code, FailedCalls.Count::count, Long::sum));
  }

  List<EdgeSnapshot> edges() {
    return metrics.edges();
  }

  /** Returns the number of scheduled tasks that have not run yet. */
  public int timers() {
    return time.pendingTimers();
  }

  public static MeshFailure failure(CompletableFuture<?> call) throws InterruptedException {
    try {
      throw new AssertionError("Expected a failure, but received the reply " + call.get());
    } catch (ExecutionException failed) {
      return (MeshFailure) requireNonNull(failed.getCause());
    }
  }

  private void handleCall(InboundCall call) {
    called.add(call.instance());
    attempts.add(call.attempt());
    service.accept(call);
  }

  private RegistrySnapshot snapshot(InstanceState... states) {
    List<InstanceEntry> instances = new ArrayList<>();
    for (InstanceState state : states) {
      Map<String, String> labels = Map.of("number", "" + instances.size());
      instances.add(new InstanceEntry(instances.size(), state, 1).withWeightAndLabels(1, labels));
    }
    NodeDescriptor node = new NodeDescriptor(SELF, "home", "", "", Map.of(), "127.0.0.1", 1, 0, 0);
    Map<String, ServiceEntry> services =
        states.length == 0
            ? Map.of()
            : Map.of("errands", new ServiceEntry("errands", "", instances, singleton));
    NodeEntry entry = new NodeEntry(node, NodeState.READY, ++version, services);
    return RegistrySnapshot.of(version, SELF, Map.of(SELF, entry), Set.of(), Set.of());
  }

  @Override
  public void close() {}
}
