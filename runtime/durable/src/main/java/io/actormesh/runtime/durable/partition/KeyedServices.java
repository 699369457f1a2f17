package io.actormesh.runtime.durable.partition;

import static com.typesafe.config.ConfigValueFactory.fromAnyRef;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.Registry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.formation.LinkPortCheck;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.NodeDeduplication;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.fault.FaultSetup;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.keyed.DurableLimits;
import io.actormesh.runtime.keyed.EntityDefinition;
import io.actormesh.runtime.keyed.EntityMemory;
import io.actormesh.runtime.keyed.KeyedActors;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.RecoveryPermits;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.state.StoringService;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.jspecify.annotations.Nullable;

/**
 * The keyed services that this node hosts. Pekko Cluster Sharding is used only to assign partition
 * numbers to nodes. Calls bypass sharding and are sent directly to the node that owns the key's
 * partition.
 */
public final class KeyedServices {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(KeyedServices.class);

  private static final String ROLE_PREFIX = "actormesh-keyed-";

  /**
   * The dispatcher of the partition actors. It is separate from the application's dispatchers, so
   * that partitions can move even when those are saturated.
   */
  static final String DISPATCHER = "pekko.actor.internal-dispatcher";

  /** The maximum time that a starting node waits for all partitions to be allocated. */
  private static final Duration ALLOCATION_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /**
   * Overrides of Pekko's sharding settings. The retry intervals rarely take effect, because nodes
   * announce and request partition moves explicitly. The coordinator state is replicated to a
   * simple majority of the nodes. Pekko's default quorum is larger and would include every node of
   * a small cluster, even a slow or crashed node.
   */
  private static final Config SHARDING_OVERRIDES =
      ConfigFactory.parseString(
          """
          retry-interval = 500ms
          coordinator-failure-backoff = 100ms
          coordinator-state { write-majority-plus = 0, read-majority-plus = 0 }
          """);

  private final DurableNode node;
  private final Host host;
  private final Membership membership;
  private final Clients clients;
  private final NodePersistence persistence;
  private final NodeDeduplication deduplication;
  private final NodeConsumers consumers;

  private final MajorityLease lease;
  private final EntityMemory memory;

  @GuardedBy("this") private @Nullable DurableLimits limits;

  private final Map<String, KeyedService> services = new ConcurrentHashMap<>();
  private final List<Supplier<CompletionStage<EntryConfirmation>>> publishers =
      new CopyOnWriteArrayList<>();
  private final AtomicBoolean watching = new AtomicBoolean();
  private volatile boolean linkClosed;

  public KeyedServices(
      DurableNode node,
      Host host,
      Membership membership,
      Clients clients,
      NodePersistence persistence,
      NodeDeduplication deduplication,
      NodeConsumers consumers) {
    this.node = node;
    this.host = host;
    this.membership = membership;
    this.clients = clients;

    this.persistence = persistence;
    this.deduplication = deduplication;
    this.consumers = consumers;

    this.lease = membership.lease();
    this.memory = EntityMemory.ofJvm(node.timers());
  }

  /** Starts replicating the allocation of each service. Call it before the node joins. Blocks. */
  public void startReplicators() {
    node.services().forEach(service -> ShardingInternals.startReplicator(node, service.name()));
  }

  public EntityMemory memory() {
    return memory;
  }

  private synchronized DurableLimits limits() {
    if (limits == null) {
      int permits =
          node.system().settings().config().getInt("pekko.persistence.max-concurrent-recoveries");
      limits = new DurableLimits(memory, new RecoveryPermits(permits));
    }
    return limits;
  }

  /** Returns the cluster role of the nodes that may hold partitions of the service. */
  public static String role(String service) {
    return ROLE_PREFIX + service;
  }

  public boolean isRegistered(String service) {
    return services.containsKey(service);
  }

  /** Returns the partitions of each registered service. */
  public List<PartitionOwnership> ownerships() {
    return services.values().stream().map(service -> service.local().ownership()).toList();
  }

  /** Returns the partitions of each registered service that stores its state. */
  public List<PartitionOwnership> storingOwnerships() {
    return node.services().stream()
        .filter(KeyedDefinition::stores)
        .map(service -> services.get(service.name()))
        .filter(Objects::nonNull)
        .map(service -> service.local().ownership())
        .toList();
  }

  /**
   * Registers a service, so that its partitions can be allocated to this node. Use {@link
   * #whenAllocated} to wait for the allocation.
   *
   * @param labels receives the supplier of the labels of the service's instance
   * @param publish publishes the current labels
   * @param onHosted runs when the service accepts calls, before it receives partitions
   */
  public <C> CompletionStage<Done> register(
      KeyedDefinition<C> definition,
      Consumer<Supplier<Map<String, String>>> labels,
      Supplier<CompletionStage<EntryConfirmation>> publish,
      Runnable onHosted) {
    String name = definition.name();
    ServiceContract<C> contract = definition.contract();
    PartitionOwnership ownership =
        new PartitionOwnership(
            definition.field(),
            settings(contract),
            lease::isHeld,
            definition.stores() && node.state().isNodeLocal(node.settings()),
            node.timers());
    Registry registry = membership.registry();
    EarlierHosts earlierHosts = new EarlierHosts(name, membership.view());
    LocalPartitions local =
        new LocalPartitions(
            name,
            ownership,
            new LocalPartitions.Node(
                registry::snapshot,
                publish,
                () -> node.settings().drain().timeout(),
                () -> earlierHosts.whenKnown().thenCompose(known -> whenFormerMembersStopped()),
                this::whenRetainersStopped,
                node.timers(),
                lease.expiresBeforeRemoval()));
    var unusedRegistrySubscription =
        registry.subscribe(
            snapshot -> {
              local.update(snapshot);
              earlierHosts.onSnapshot(snapshot);
            });
    var unusedViewSubscription = membership.subscribe(earlierHosts::onView);
    KeyedService service = new KeyedService(name, local, node.timers());
    services.put(name, service);
    publishers.add(publish);
    RoutedEntities entities =
        new RoutedEntities(
            node.system(), registry::snapshot, membership::missingMajorityForCallers, name);
    persistence
        .reminders()
        .addSender(
            clients.client(contract, name),
            definition,
            ownership,
            persistence.lifecycleTasks(entities));
    persistence.serveEntities(
        definition, ownership, entities, () -> LocalPartitions.nodeName(registry.snapshot()));
    labels.accept(() -> deduplication.withLabel(definition, labels(name, local)));
    // Only the mesh's journal is known to reject a former owner, and it does not see consumers.
    boolean journaled = definition.stores() && node.state().store().isPresent();
    lease.add(new LeasedEntities(ownership, () -> journaled && !consumers.isSource(name)));
    watch();
    Executor blocking = node.blocking();
    return CompletableFuture.runAsync(
            () -> KeyedCompatibilityCheck.check(name, ownership.partitions(), registry.snapshot()),
            blocking)
        .thenCompose(checked -> persistence.prepare())
        .thenCompose(
            prepared ->
                persistence.checkStoredData(
                    definition, other -> !registry.snapshot().instances(other).isEmpty()))
        .thenCompose(
            prepared ->
                consumers.onServiceStarting(
                    definition,
                    ownership,
                    persistence.health().database(),
                    () -> {
                      var unused = publish.get();
                    }))
        .thenCompose(
            prepared -> deduplication.prepare(definition, factory(name, definition.probe())))
        .thenCompose(
            deduplicated ->
                KeyedActors.host(
                    host,
                    contract,
                    ownership,
                    new EntityDefinition<>(
                        factory(name, definition.behavior()),
                        deduplicated.orElse(null),
                        definition.stores() ? FaultSetup.sourceOf(node.system()) : null,
                        definition.stores() ? limits() : null,
                        consumers.registrationCheck(name))))
        .thenApplyAsync(
            hosted -> {
              KeyedCompatibilityCheck.check(
                  name, ownership.partitions(), membership.registry().snapshot());
              onHosted.run();
              startSharding(name, service);
              return Done.getInstance();
            },
            blocking);
  }

  /** Moves the completion off the lease's thread, because its dependents take a lock. */
  private CompletionStage<Void> whenFormerMembersStopped() {
    Executor dispatcher =
        node.system().dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
    return lease.whenFormerMembersStopped().thenRunAsync(() -> {}, dispatcher);
  }

  /** Waits for Pekko's removal margin first if the lease does not bound a removed node's work. */
  private CompletionStage<Void> whenRetainersStopped() {
    if (lease.expiresBeforeRemoval()) {
      return whenFormerMembersStopped();
    }
    Duration margin =
        Duration.ofNanos(
            Cluster.get(node.system().classicSystem())
                .downingProvider()
                .downRemovalMargin()
                .toNanos());
    return node.timers()
        .completeOnTimeout(new CompletableFuture<Done>(), Done.getInstance(), margin)
        .thenCompose(elapsed -> whenFormerMembersStopped());
  }

  /** Returns the warnings about overdue handoffs, which contain entity keys. */
  public List<NodeWarning> warnings() {
    return services.values().stream()
        .flatMap(service -> service.local().warnings().stream())
        .toList();
  }

  /** Returns a warning for each service that has partitions without an owner. */
  public List<String> unownedPartitions() {
    return services.values().stream()
        .flatMap(service -> service.unowned.warning().stream())
        .sorted()
        .toList();
  }

  private Map<String, String> labels(String service, LocalPartitions local) {
    Map<String, String> labels = new HashMap<>(local.labels());
    labels.putAll(consumers.labels(service));
    if (linkClosed) {
      labels.put(KeyedService.LINK_CLOSED_LABEL, "true");
    }
    return labels;
  }

  private void startSharding(String name, KeyedService service) {
    ActorRef region = startRegion(name, service);
    service.onRegionStarted(region);
    restartAfterCrashes(name);
    RegionRegistration.await(
        region,
        ALLOCATION_TIMEOUT,
        node.timers(),
        () -> {
          service.onRegionRegistered();
          service.startMissing(membership.registry().snapshot(), false);
        });
  }

  /**
   * Returns a stage that completes when all partitions of all registered services have been
   * allocated. The stage also completes after a timeout, so that a node can start even if some
   * partitions cannot be allocated.
   */
  public CompletionStage<Done> whenAllocated() {
    CompletableFuture<?>[] allocations =
        services.values().stream()
            .map(service -> service.whenAllocated().toCompletableFuture())
            .toArray(CompletableFuture[]::new);
    CompletableFuture<Done> allocated =
        CompletableFuture.allOf(allocations).thenApply(all -> Done.getInstance());
    return node.timers().completeOnTimeout(allocated, Done.getInstance(), ALLOCATION_TIMEOUT);
  }

  private <C> Function<String, Behavior<C>> factory(
      String service, Function<String, Behavior<C>> behavior) {
    return node.state().sharesTypes(service) ? behavior.andThen(StoringService::wrap) : behavior;
  }

  /** Returns the settings of a service. The entities of a topic are passivated early. */
  private KeyedSettings settings(ServiceContract<?> contract) {
    KeyedSettings all = node.keyed();
    return contract.protocol().equals(TopicProtocol.Command.class)
        ? new KeyedSettings(
            all.partitions(), TopicProtocol.IDLE_AFTER, all.maxActors(), all.callsPerKey())
        : all;
  }

  /** Starts the shard region of a service. Blocks until Pekko has started its sharding actors. */
  private ActorRef startRegion(String name, KeyedService service) {
    Config sharding = PekkoDefaults.section(node.application(), "pekko.cluster.sharding");
    MoveLimit limit = new MoveLimit(node.keyed().partitions(), node.settings().drain().timeout());
    Config overrides =
        SHARDING_OVERRIDES.withValue(
            "rebalance-interval", fromAnyRef(PartitionAllocation.REBALANCE_INTERVAL));
    ClusterShardingSettings settings =
        ClusterShardingSettings.create(overrides.withFallback(sharding))
            .withRole(role(name))
            .withNoPassivationStrategy();
    if (lease.expiresBeforeRemoval()) {
      // Take over the shard coordinator of a removed node without a safety delay. This is safe
      // because the new owner of a partition waits until former members have stopped their work.
      settings =
          settings.withCoordinatorSingletonSettings(
              settings
                  .coordinatorSingletonSettings()
                  .withRemovalMargin(
                      scala.jdk.javaapi.DurationConverters.toScala(Duration.ofMillis(1))));
    }
    ClusterSharding clusterSharding = ClusterSharding.get(node.system().classicSystem());
    return clusterSharding.start(
        role(name),
        Adapter.props(() -> PartitionPlace.create(service)).withDispatcher(DISPATCHER),
        settings,
        new PartitionExtractor(),
        new PartitionAllocation(
            limit,
            region -> {
              service.unowned.onRegion(region);
              return state(name, region);
            },
            () -> service.countUnsettled(membership.registry().snapshot()),
            node.timers()),
        PartitionPlace.Stop.NOW);
  }

  /**
   * Returns the state of the node that runs a shard region. An unreachable or unknown node is
   * reported as {@code STARTING}, and a node with a closed link port as {@code DRAINING}.
   */
  private NodeState state(String service, ActorRef region) {
    Address address = region.path().address();
    RegistrySnapshot snapshot = membership.registry().snapshot();
    String hostPort = address.hasLocalScope() ? snapshot.self().address() : hostPort(address);
    return snapshot.entries().values().stream()
        .filter(entry -> entry.id().address().equals(hostPort))
        .filter(entry -> !snapshot.unreachable().contains(entry.id()))
        .map(entry -> hasClosedLink(entry, service) ? NodeState.DRAINING : entry.state())
        .findAny()
        .orElse(NodeState.STARTING);
  }

  private static boolean hasClosedLink(NodeEntry entry, String service) {
    ServiceEntry hosted = entry.services().get(service);
    return hosted != null
        && hosted.instances().stream()
            .anyMatch(instance -> instance.labels().containsKey(KeyedService.LINK_CLOSED_LABEL));
  }

  /** Maps each partition to a shard that contains a single entity. */
  static final class PartitionExtractor implements ShardRegion.MessageExtractor {
    @Override
    public String entityId(Object message) {
      return Integer.toString(((PartitionPlace.Start) message).partition());
    }

    @Override
    public Object entityMessage(Object message) {
      return message;
    }

    @Override
    public String shardId(Object message) {
      return entityId(message);
    }
  }

  private void watch() {
    if (!watching.compareAndSet(false, true)) {
      return;
    }
    var unusedRegistrySubscription =
        membership.registry().subscribe(snapshot -> startMissing(snapshot, true));
    poll();
  }

  /**
   * Restarts the shard coordinator when a node that owns partitions crashes, so that those
   * partitions are reallocated immediately. This is done only if the majority lease bounds how long
   * a removed node's entities run, so that the new owners can wait for them.
   */
  private void restartAfterCrashes(String service) {
    if (lease.expiresBeforeRemoval()) {
      var detector =
          new PartitionOwnerCrashDetector(
              service, membership::view, () -> ShardingInternals.restartCoordinator(node, service));
      Registry registry = membership.registry();
      var unusedRegistrySubscription = registry.subscribe(detector::update);
      var unusedViewSubscription =
          membership.subscribe(view -> detector.update(registry.snapshot()));
    }
  }

  private void poll() {
    startMissing(membership.registry().snapshot(), false);
    persistence.reminders().sendDue();
    persistence.resumeErasures();
    publishLinkState();
    repairUnowned();
    memory.poll();
    node.timers().schedulePoll(POLL_INTERVAL, this::poll);
  }

  private void publishLinkState() {
    boolean closed = membership.linkPortFault().filter(LinkPortCheck.Fault::oneSided).isPresent();
    if (closed != linkClosed) {
      linkClosed = closed;
      for (Supplier<CompletionStage<EntryConfirmation>> publish : publishers) {
        var unused = publish.get();
      }
    }
  }

  private void repairUnowned() {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    boolean stable = lease.isHeld() && !lease.isStarved() && snapshot.unreachable().isEmpty();
    for (KeyedService service : services.values()) {
      BitSet unowned = stable ? service.findUnowned(snapshot) : new BitSet();
      if (service.unowned.update(unowned, node.timers().nowMillis())) {
        service.unowned.warning().ifPresent(warning -> LOG.warn("{}", warning));
        ShardingInternals.watchAgain(
            node, service.unowned.regions().stream().filter(this::isOnOtherMember).toList());
      }
    }
  }

  private boolean isOnOtherMember(ActorRef region) {
    Address address = region.path().address();
    return address.hasGlobalScope()
        && membership.view().members().stream()
            .anyMatch(member -> member.id().address().equals(hostPort(address)));
  }

  private static String hostPort(Address remote) {
    return remote.host().get() + ":" + remote.port().get();
  }

  private void startMissing(RegistrySnapshot snapshot, boolean onlyNew) {
    services.values().forEach(service -> service.startMissing(snapshot, onlyNew));
  }

  /**
   * Stops all entities immediately. Called when this node has been removed from the cluster,
   * because other nodes may already be taking over its partitions.
   */
  public void stopImmediately() {
    services.values().forEach(service -> service.local().ownership().stopAllEntities());
  }

  /**
   * Hands off all partitions to other nodes. This node serves each partition until it has moved.
   *
   * @return a stage that completes when the handoff has finished or the timeout has expired
   */
  public CompletionStage<Done> handOff(Duration timeout) {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    CompletableFuture<?>[] moves =
        services.values().stream()
            .map(service -> service.handOff(snapshot, timeout).toCompletableFuture())
            .toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(moves).thenApply(ignored -> Done.getInstance());
  }

  /**
   * Stops the shard regions that have nothing left to hand off. Called after the host has drained.
   */
  public void onDrained() {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    services.values().forEach(service -> service.onDrained(snapshot));
  }
}
