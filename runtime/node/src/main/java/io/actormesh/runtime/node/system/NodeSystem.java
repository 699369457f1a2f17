package io.actormesh.runtime.node.system;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.context.BindingRules;
import io.actormesh.runtime.file.FileTransfers;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.ProcessHold;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.reference.ActorReferences;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tls.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor system of a node, together with its thread pools, clocks and metrics. Thread-safe. */
public final class NodeSystem {

  private static final Logger LOG = LoggerFactory.getLogger(NodeSystem.class);

  /** The grace period for the event loops to finish their tasks after the links have closed. */
  private static final Duration LOOP_SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

  public final NodeSettings settings;
  public final NodeConfig config;
  public final RandomGenerator random = new ThreadSafeRandom();
  public final CallTap tap;
  public final CallbackExecutor callbacks;
  public final LinkLoops loops;
  public final ActorSystem<Void> actors;
  public final Timers timers;
  public final InstantSource applicationClock;
  public final NodeId id;
  public final String name;

  /** The binding with which the application receives its clients. */
  public final RequestBinding unbound;

  public final CallMetrics metrics;
  public final PrometheusExporter exporter;
  public final Telemetry telemetry;
  public final HostDispatchers dispatchers;
  public final StreamRunner streams;
  public final FileTransfers files;
  public final ActorReferences references;

  /** The mutual TLS credentials for traffic between nodes, or empty if cluster TLS is disabled. */
  public final Optional<ClusterTls> tls;

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  public NodeSystem(NodePlan plan, StartedParts started) {
    this.settings = plan.settings();
    this.config = new NodeConfig(plan);
    config.warnings().forEach(warning -> LOG.warn("{}", warning));
    String threadPrefix = threadNamePrefix(settings);
    this.tap = new CallTap(clock()::millis, settings.admin().tapBodies());
    if (config.keepsJvmAlive()) {
      started.add("process hold", ProcessHold.start(threadPrefix), ProcessHold::release);
    }
    this.callbacks =
        started.add(
            "callback threads", new CallbackExecutor(threadPrefix), CallbackExecutor::close);
    this.loops =
        started.add(
            "event loops",
            StopPhase.DEFAULT,
            LinkLoops.start(threadPrefix, settings.link().loops()),
            all -> all.shutdown(LOOP_SHUTDOWN_TIMEOUT));
    this.actors =
        started.add(
            "actor system",
            StopPhase.ACTOR_SYSTEM,
            IndexedProperties.hideDuring(
                config.system(), () -> createUninterruptibly(threadPrefix, plan, config)),
            NodeSystem::terminate);
    this.timers = Timers.of(actors);
    this.applicationClock = ApplicationClock.of(actors);
    this.id = Membership.nodeId(actors);
    this.name = settings.name(port(id));
    this.unbound = new RequestBinding(new BindingRules(name), null);
    this.metrics =
        new CallMetrics(
            timers,
            new TelemetrySettings(
                settings.telemetry().maxEdges(), TelemetrySettings.DEFAULTS.retention()));
    this.exporter =
        started.add("metrics", new PrometheusExporter(metrics), PrometheusExporter::close);
    this.telemetry = Telemetry.start(plan, name, metrics, random, clock(), started);
    this.dispatchers =
        started.add("dispatchers", new HostDispatchers(actors, timers), HostDispatchers::close);
    this.streams = new StreamRunner(actors, HostDispatchers.POOL);
    this.files =
        new FileTransfers(
            id, name, timers, actors.dispatchers().lookup(DispatcherSelector.blocking()));
    this.references = new ActorReferences(actors, files);
    plan.hostings().forEach(hosting -> references.prepare(hosting.contract()));
    this.tls =
        settings.tls().enabled()
            ? Optional.of(ClusterTls.of(actors.classicSystem()))
            : Optional.empty();
  }

  /**
   * Creates the actor system on another thread, and preserves the caller's interrupt status. Pekko
   * neither returns nor stops a system whose creation is interrupted, so its threads would leak.
   */
  @SuppressForbidden("the caller would otherwise do the same work itself")
  private static ActorSystem<Void> createUninterruptibly(
      String threadPrefix, NodePlan plan, NodeConfig config) {
    return CompletableFuture.supplyAsync(
            () -> create(plan, config),
            task -> Threads.daemon(threadPrefix + "-start", task).start())
        .join();
  }

  private static ActorSystem<Void> create(NodePlan plan, NodeConfig config) {
    return ActorSystem.create(
        plan.system().guardian().isPresent() ? Guardian.waiting() : Behaviors.empty(),
        plan.system().name(),
        config.addSettingsTo(SystemSerializers.setup(plan, config.system())));
  }

  /** Terminates the actor system without running the coordinated shutdown. */
  private static CompletionStage<Done> terminate(ActorSystem<Void> system) {
    if (system.settings().config().getBoolean(SystemConfig.DRAIN_ON_TERMINATE)) {
      ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
      classic.stop(classic.guardian());
    } else {
      system.terminate();
    }
    return system.getWhenTerminated();
  }

  /**
   * Returns the prefix for the node's thread names. It cannot be derived from the node's address,
   * which is not yet known when the first threads start.
   */
  public static String threadNamePrefix(NodeSettings settings) {
    return settings.node().name().orElse("mesh");
  }

  private static int port(NodeId id) {
    return Integer.parseInt(id.address().substring(id.address().lastIndexOf(':') + 1));
  }

  /** Returns the real time, which a test cannot advance, unlike {@link #applicationClock}. */
  @SuppressForbidden("registry entries contain wall-clock timestamps for display")
  public static InstantSource clock() {
    return InstantSource.system();
  }

  /** Converts a {@link Ticker} reading, in nanoseconds, to wall-clock time. */
  public Instant toInstant(long nanos) {
    return clock().instant().minusNanos(timers.nowNanos() - nanos);
  }

  /** Returns this node's identity as a caller, with the permissions of its certificate. */
  public CallingNode asCaller(PeerIdentity identity) {
    return new CallingNode(name, id.address(), id.incarnation(), identity);
  }

  public int clusterPort() {
    return port(id);
  }
}
