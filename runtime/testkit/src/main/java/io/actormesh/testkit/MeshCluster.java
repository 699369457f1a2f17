package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.testkit.MeshClusterBuilder.Spec;
import io.actormesh.throttle.Rate;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.stream.javadsl.Flow;
import org.jetbrains.annotations.ApiStatus;

/**
 * A mesh of several nodes in this JVM. The nodes are real actor systems that are created with
 * {@code MeshNode.builder()} and form a real cluster on free loopback ports, with heartbeat
 * intervals tuned for tests.
 *
 * <p>Every node has a zero-based index. The index of a killed or drained node stays vacant until
 * {@link #start} reuses it. Methods block until their operation is complete. After 30 seconds, they
 * throw an {@link AssertionError} that describes the last observed state. Thread-safe.
 */
public final class MeshCluster implements ServiceClients, AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Spec spec;
  private final ConditionWait waiter = new ConditionWait(TIMEOUT);
  private final MeshNetwork network = new MeshNetwork(this::nodes);
  private final ApplicationClock clock = new ApplicationClock();
  private final MeshTime time = new MeshTime(clock, this::nodes, TIMEOUT);
  private final NavigableMap<Integer, MeshNode> nodesByIndex = new ConcurrentSkipListMap<>();
  private final ServiceStubs stubs = new ServiceStubs();
  private volatile boolean closed;

  MeshCluster(Spec spec) {
    this.spec = spec;
  }

  /** Returns a new builder, for tests that do not use {@link MeshTest}. */
  public static MeshClusterBuilder builder() {
    return new MeshClusterBuilder();
  }

  static MeshCluster start(Spec spec) {
    MeshCluster mesh = new MeshCluster(spec);
    try {
      mesh.restore();
      return mesh;
    } catch (RuntimeException | Error failed) {
      mesh.close();
      throw failed;
    }
  }

  /**
   * Returns a service client that calls from the first running node, for tests that do not need a
   * particular node.
   */
  @Override
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return clientsOfTest().client(contract);
  }

  @Override
  public ServiceClients forRequest(MeshRequest request) {
    return firstRunning().forRequest(request);
  }

  /** Returns clients that need no binding, because a test's own calls belong to no request. */
  private ServiceClients clientsOfTest() {
    return firstRunning().asService();
  }

  /** Returns a client that calls an external service from the first running node. */
  @Override
  public ExternalClient external(String service) {
    return clientsOfTest().external(service);
  }

  /** Returns a flow that uses the first running node's share of a mesh-wide quota. */
  @Override
  public <T> Flow<T, T, NotUsed> throttle(String name, Rate rate, ToLongFunction<T> cost) {
    return firstRunning().throttle(name, rate, cost);
  }

  /** Returns the first running node's client for a view. */
  @Override
  public <R> ViewClient<R> view(View<R> view) {
    return clientsOfTest().view(view);
  }

  /** Returns the first running node's {@link Entities} API for a keyed service. */
  @Override
  public Entities entities(String service) {
    return clientsOfTest().entities(service);
  }

  /**
   * {@inheritDoc}
   *
   * @hidden
   */
  @ApiStatus.Internal
  @Override
  public Lane lane(ConsumerSettings consumer, String lane) {
    return clientsOfTest().lane(consumer, lane);
  }

  /**
   * Replaces a service with a new {@link TestProbe}, which receives the messages of all callers on
   * all nodes. See {@link #stub(ServiceContract, Behavior)}. In the delivery of an event, the probe
   * acknowledges a {@code tell} on receipt.
   */
  public <C> TestProbe<C> stub(ServiceContract<C> contract) {
    return stubs.addProbe(contract);
  }

  /**
   * Replaces a service with one actor, for all callers on all nodes, including existing clients and
   * the ingress. The service can have any placement, and does not have to be hosted. The stub
   * applies until it is replaced, until {@link #removeStubs} is called, or until the next test
   * starts.
   *
   * <p>The caller's client passes each call directly to the stub. Message validation, deadlines and
   * the conversion of replies and errors apply. The service's access rules, limits, traffic rules,
   * retries, deduplication, serialization and seeded faults do not. A real service keeps running,
   * but its reminders also go to the stub.
   *
   * <p>The actor runs in a separate, local actor system without {@code application.conf}, so it
   * cannot use persistence or the cluster. It can read {@code MeshRequest.of(replyTo).context()},
   * and must bind its clients like any service. If it throws a {@link MeshStubs#failure}, the call
   * fails with the same code. An exception does not stop the actor, and a behavior that stops is
   * started again. If the behavior fails to start, all calls fail with the cause. If it passes on
   * the failure of its own call, the caller receives the same result as from a real service. In the
   * delivery of an event, a {@code tell} waits for the behavior and fails with its exception.
   */
  public <C> void stub(ServiceContract<C> contract, Behavior<C> behavior) {
    stubs.addBehavior(contract, behavior);
  }

  /**
   * Replaces a service like {@link #stub(ServiceContract, Behavior)}, but with one actor per entity
   * key. If no node hosts the service, its key field is unknown, so callers must use {@link
   * ServiceClient#forKey}.
   *
   * @param behavior creates the behavior for a key
   */
  public <C> void stubKeyed(ServiceContract<C> contract, Function<String, Behavior<C>> behavior) {
    stubs.addKeyed(contract, behavior);
  }

  /** Stops all stubs, so that new calls reach the real services again. */
  public void removeStubs() {
    stubs.clear();
  }

  /**
   * Returns clients that call from the first running node as if the ingress had authenticated the
   * given user. The identity applies to the access rules of services, views and entities, to {@code
   * CallContext.identity()} and to idempotency keys, and nested calls inherit it. The result does
   * not support {@code external}. Like every client, it stops working when its node terminates.
   *
   * <p>The calls need no binding. They bypass the ingress, so its rules do not apply. A service's
   * deny rules apply, but its allow rules exclude the test only if {@code access.default} is {@code
   * deny}.
   *
   * @param identity the subject of a token or the name of an API key
   * @throws IllegalArgumentException unless the identity has 1 to 256 characters, no control
   *     characters, and no leading or trailing whitespace
   */
  public ServiceClients as(String identity) {
    return firstRunning().clientsAs(requireNonNull(identity, "identity"));
  }

  /** Returns clients like {@link #as(String)} for a user with roles. */
  public ServiceClients as(String identity, String... roles) {
    return firstRunning().clientsAs(requireNonNull(identity, "identity"), roles);
  }

  /**
   * Stops all entities and deletes all events, snapshots, durable state, reminders, idempotency
   * keys, pending and parked events, rows of views and messages of topics. Consumers, views and
   * subscriptions stay registered, and handle the events that are persisted afterward. Stateless
   * services and singletons keep running. Calls in flight may take up to 5 seconds to finish. The
   * application's own tables and the markers of the database verification are kept. H2 and
   * PostgreSQL are supported.
   *
   * <p>The reset also waits 5 seconds for the handlers of consumers. It cannot stop a handler that
   * takes longer, and logs a warning that names the consumer.
   *
   * @throws IllegalStateException if a node is paused, or if the database is neither the test kit's
   *     in-memory database nor one whose URL the test has set in the mesh's {@code config} or
   *     {@code environment}. That excludes a URL from a file, an include or a substitution, and a
   *     custom journal plugin. Nothing is deleted in these cases
   */
  public synchronized void resetState() {
    Map<Integer, MeshNode> running = new TreeMap<>(nodesByIndex);
    running.values().removeIf(node -> !isRunning(node));
    for (MeshNode node : running.values()) {
      if (threads(node).isPaused()) {
        throw new IllegalStateException(
            "Cannot reset the stored state, because "
                + node.name()
                + " is paused. Resume or kill it first.");
      }
    }
    MeshReset.run(spec, running, waiter);
  }

  /**
   * Returns the node with the given index. If that node has been killed or drained and not
   * replaced, returns the terminated node.
   *
   * @throws IllegalArgumentException if no node has that index
   */
  public MeshNode node(int index) {
    MeshNode node = nodesByIndex.get(index);
    if (node == null) {
      throw new IllegalArgumentException(
          "index: " + index + " (expected: one of " + nodesByIndex.keySet() + ")");
    }
    return node;
  }

  /** Returns the running nodes, ordered by index. */
  public List<MeshNode> nodes() {
    return nodesByIndex.values().stream().filter(MeshCluster::isRunning).toList();
  }

  /**
   * Returns the URI of a path on the HTTP ingress of the first running node, for example {@code
   * uri("/greeter/greet")}.
   */
  public URI uri(String path) {
    return uri(firstRunning(), path);
  }

  /** Returns the URI of a path on the HTTP ingress of the given node. */
  public URI uri(MeshNode node, String path) {
    return URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path);
  }

  /**
   * Starts a node at the lowest vacant index. Returns when the node has joined the cluster and
   * every other node can call its services.
   */
  @CanIgnoreReturnValue
  public synchronized MeshNode start() {
    int index = 0;
    while (nodesByIndex.containsKey(index) && isRunning(nodesByIndex.get(index))) {
      index++;
    }
    startNodes(List.of(index));
    return node(index);
  }

  /**
   * Simulates a crash: terminates the node without notifying its peers, and breaks its connections.
   * Returns when the node has terminated. The other nodes stop sending calls to it immediately, but
   * need a few seconds to remove it from the cluster; see {@link #awaitMembers}.
   *
   * <p>If the surviving nodes are not a majority, they cannot remove it. In that case the test kit
   * marks the killed node as down, as an operator would.
   */
  public void kill(MeshNode node) {
    Address address = MembershipViews.address(node);
    resume(node);
    awaitTermination(node, node.kill());
    List<MeshNode> survivors = nodes();
    if (!survivors.isEmpty() && MembershipViews.lacksMajority(survivors, survivors.get(0))) {
      MembershipViews.down(survivors.get(0), address);
    }
  }

  /**
   * Simulates a suspended process: the node's actors process no messages, and its traffic to and
   * from the other nodes is blocked. The other nodes can still call each other. Handlers run on the
   * same threads as in production, including the event loops, and the pause holds back their next
   * tasks on all of them. The node stays paused until {@link #resume} is called or the next test
   * starts.
   */
  public void pause(MeshNode node) {
    network.hold(node, true);
    threads(node).pause();
  }

  /** Resumes a paused node. */
  public void resume(MeshNode node) {
    threads(node).resume();
    network.hold(node, false);
  }

  private NodeThreads threads(MeshNode node) {
    return nodesByIndex.entrySet().stream()
        .filter(entry -> entry.getValue() == node)
        .map(entry -> NodeThreads.of(spec.threadsName(entry.getKey())))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException(node.name() + " is not a node of this mesh"));
  }

  /**
   * Returns the network between the nodes, for injecting partitions and delays. The network is
   * healed before each test.
   */
  public MeshNetwork network() {
    return network;
  }

  /**
   * Starts injecting all {@linkplain FaultKind kinds of faults} except outages into all services,
   * with a random seed or the seed in the system property {@code mesh-test.seed}.
   *
   * @see #injectFaults(FaultPlan)
   */
  @CanIgnoreReturnValue
  public SeededFaults injectFaults() {
    return injectFaults(FaultPlan.random());
  }

  /**
   * Starts injecting faults that the delivery guarantees allow, and ends any earlier injection.
   * With {@link MeshTest}, call this method in the test or in a {@code BeforeEach} method. The
   * faults end before the {@code AfterEach} methods run, and a failed test prints the seed and the
   * applied faults. Otherwise, close the result and print its {@link SeededFaults#report}.
   *
   * <p>A seed repeats the faults, but not the thread schedule.
   *
   * @throws IllegalArgumentException if the plan names a service that no running node hosts
   */
  @CanIgnoreReturnValue
  public SeededFaults injectFaults(FaultPlan plan) {
    return faults().start(plan, nodes(), clock);
  }

  MeshFaults faults() {
    return spec.faults();
  }

  /**
   * Shuts down a node gracefully, as SIGTERM does, without losing any call. Returns when the node
   * has terminated.
   */
  public void drain(MeshNode node) {
    resume(node);
    awaitTermination(node, node.drain());
  }

  /**
   * Waits until every running node routes calls to exactly the given number of instances of a
   * service.
   *
   * @param instances the expected number of instances that accept calls, across all nodes
   */
  public void awaitVisible(String service, int instances) {
    waiter.await(
        instances + " instances of " + service,
        () -> firstProblem(node -> MembershipViews.checkInstances(node, service, instances)));
  }

  /**
   * Waits until every running node sees exactly the given number of members, all of them up and
   * reachable.
   */
  public void awaitMembers(int members) {
    waiter.await(
        members + " members",
        () -> firstProblem(node -> MembershipViews.checkMembers(node, members)));
  }

  /**
   * Waits until event consumers have handled and acknowledged all persisted events, including the
   * events that their own calls have caused. The consumers of views and topics are included. If the
   * wait times out, the error lists the parked keys and their failures.
   *
   * @param names the consumers to wait for, or none to wait for all registered consumers
   * @throws IllegalArgumentException if a name is not that of a consumer
   */
  public void awaitConsumers(String... names) {
    ConsumerProgress progress = new ConsumerProgress(this::nodes, List.of(names));
    progress.requireKnownNames();
    waiter.await("the consumers to catch up", progress::check);
  }

  /**
   * Returns the application clock that all nodes share, even if they start later. It shows the real
   * time plus the time that {@link #advance} has skipped.
   */
  @Override
  public InstantSource clock() {
    return clock;
  }

  /**
   * Advances the {@linkplain #clock application clock}, and runs the reminders and redeliveries
   * that become due, in the order of their times. The clock stops at each of these times until the
   * handlers and all event consumers have finished, so an hourly reminder is delivered 24 times in
   * one day. The duration starts when the work that is already due has finished. When this method
   * returns, idempotency keys and the messages of topics have expired according to the new time.
   *
   * <p>This method does not wait for consumers that are paused or run on no node, for one-way
   * messages outside a delivery, or for work that a handler continues after its reply.
   *
   * <p>Deadlines, membership, rate limits, passivation and Pekko's timers stay on real time. The
   * clock never moves backward, so the later tests that share this mesh also see the advanced time.
   *
   * <p>With their backoff, 20 failures cover about 9 hours for a reminder and 10 minutes for an
   * event. To simulate a longer outage, call this method several times, or use {@link
   * #advanceThroughOutage}. A seeded outage also lifts the limit on failures.
   *
   * @param duration the time to advance, from 0 to 36,500 days
   * @throws IllegalArgumentException if the duration is out of range
   * @throws AssertionError if a handler fails 20 more times for one reminder or event, the advance
   *     needs more than 1,000 steps, or one step takes more than 30 seconds. The message names the
   *     reminder or consumer, and the clock keeps the time that it has reached
   */
  public void advance(Duration duration) {
    time.advance(duration, () -> faults().latest().filter(SeededFaults::hasHadOutage).isPresent());
  }

  /**
   * Advances the clock like {@link #advance} while handlers are meant to keep failing. To bound the
   * number of steps, a redelivery may be late by one second, or by a tenth of the time advanced so
   * far.
   */
  public void advanceThroughOutage(Duration duration) {
    time.advance(duration, () -> true);
  }

  /** Kills all nodes concurrently, without draining them, and waits until they have terminated. */
  @Override
  public synchronized void close() {
    closed = true;
    stubs.clear();
    nodes().forEach(this::resume);
    await("the termination of all nodes", nodes().stream().map(MeshNode::kill).toList());
    nodesByIndex.keySet().forEach(index -> NodeThreads.remove(spec.threadsName(index)));
  }

  /**
   * Restores the initial state of the mesh: removes stubs, resumes paused nodes, heals the network,
   * drains the nodes that a test added, and replaces terminated nodes.
   */
  synchronized void restore() {
    stubs.clear();
    nodes().forEach(this::resume);
    network.heal();
    // A node that was removed while it was paused or isolated terminates only now.
    waiter.await(
        "the nodes to reach each other or to terminate",
        () -> firstProblem(node -> MembershipViews.checkReachable(node, nodes())));
    List<Integer> surplus = nodesByIndex.keySet().stream().filter(p -> p >= spec.nodes()).toList();
    surplus.stream().map(nodesByIndex::get).filter(MeshCluster::isRunning).forEach(this::drain);
    nodesByIndex.keySet().removeAll(surplus);
    List<Integer> vacant = new ArrayList<>();
    for (int index = 0; index < spec.nodes(); index++) {
      if (!nodesByIndex.containsKey(index) || !isRunning(nodesByIndex.get(index))) {
        vacant.add(index);
      }
    }
    startNodes(vacant);
    if (!vacant.isEmpty() || !surplus.isEmpty()) {
      awaitMembers(spec.nodes());
    }
  }

  /**
   * Starts nodes at the given indexes. If no node is running, one node starts first to form the
   * cluster. The remaining nodes join concurrently.
   */
  private void startNodes(List<Integer> vacant) {
    List<Integer> rest = vacant;
    if (!vacant.isEmpty() && nodes().isEmpty()) {
      join(vacant.subList(0, 1));
      rest = vacant.subList(1, vacant.size());
    }
    join(rest);
  }

  private void join(Collection<Integer> vacant) {
    List<String> seeds = nodes().stream().map(node -> "127.0.0.1:" + node.clusterPort()).toList();
    await(
        "the startup of the nodes",
        vacant.stream()
            .map(
                index ->
                    spec.start(index, seeds, stubs, clock)
                        .thenAccept(node -> onStarted(index, node)))
            .toList());
  }

  void prepare(MeshNodeBuilder node, int index) {
    spec.prepare(node, index, stubs, clock);
  }

  void onStarted(int index, MeshNode node) {
    nodesByIndex.put(index, node);
    if (closed) {
      var unused = node.kill();
    }
  }

  private MeshNode firstRunning() {
    return nodes().stream()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("No node of the mesh is running."));
  }

  private Optional<String> firstProblem(Function<MeshNode, Optional<String>> problem) {
    return nodes().stream().flatMap(node -> problem.apply(node).stream()).findFirst();
  }

  private void awaitTermination(MeshNode node, CompletionStage<?> terminated) {
    await("the termination of " + node.name(), List.of(terminated));
  }

  private void await(String description, List<? extends CompletionStage<?>> stages) {
    CompletableFuture<?>[] all =
        stages.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new);
    waiter.await(description, CompletableFuture.allOf(all));
  }

  private static boolean isRunning(MeshNode node) {
    return !node.whenTerminated().toCompletableFuture().isDone();
  }
}
