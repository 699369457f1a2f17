package io.actormesh.testkit;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallStubs;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.ClientStreams;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StubbedCall;
import io.actormesh.runtime.client.layer.CallLayers;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.context.BindingRules;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.reference.ActorReferences;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.runtime.time.Timers;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;

/** The factory of real clients that belong to no node and send all their calls to a stub. */
final class StandaloneClients {

  private static final String NAME = "test";
  private static final NodeId SELF = new NodeId(NAME + ":1", 1);
  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(10);

  /** The deadline of the parent call that {@code onBehalfOf} assumes. */
  private static final Duration PARENT_DEADLINE = Duration.ofDays(1);

  private StandaloneClients() {}

  static <C> ServiceClient<C> create(
      ServiceContract<C> contract, Consumer<StubDelivery<C>> receiver) {
    Consumer<StubbedCall<?>> stub = StubDelivery.to(contract, receiver);
    return CallLayers.clients(environment(), Optional.of(new CallStubs(service -> stub)), null)
        .client(contract, null, new RequestBinding(new BindingRules(NAME), null))
        .inline();
  }

  private static ClientEnvironment environment() {
    ActorSystem<?> system = StubSystem.INSTANCE;
    Timers timers = Timers.system();
    RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    ConfiguredPolicies policies = ConfiguredPolicies.load(ConfigFactory.load());
    EndpointDirectory endpoints =
        new EndpointDirectory(
            RegistrySnapshot.of(1, SELF, Map.of(), Set.of(), Set.of()),
            new Balancers(random),
            service -> new OutlierDetector(random, EjectionListener.NONE),
            service -> policies.of(service).current().route(policies.groups()),
            timers::nowNanos);
    ActorReferences references = new ActorReferences(system);
    StreamRunner streams = new StreamRunner(system, "pekko.actor.default-dispatcher");
    return new ClientEnvironment(
        new ClientEnvironment.Node(NAME, timers, random, false, group -> false),
        new ClientEnvironment.Routing(
            endpoints::route,
            endpoint -> {
              throw new IllegalStateException("A stubbed client has no links");
            },
            policies,
            new QuotaNode(NAME, timers.nowNanos())),
        new ClientEnvironment.Encoding(
            name -> Codecs.named(name, references),
            UnpooledByteBufAllocator.DEFAULT,
            new ClientStreams(streams, UnpooledByteBufAllocator.DEFAULT, SUBSCRIBE_TIMEOUT),
            system.ignoreRef()),
        new ClientEnvironment.Futures(() -> system.executionContext(), Runnable::run, 1),
        new ClientEnvironment.Observation(
            new CallMetrics(timers, TelemetrySettings.DEFAULTS),
            replyTo -> ReplyRef.contextOf(replyTo).or(() -> Optional.of(assumedParent())),
            new OverloadPropagation(),
            new CallTap(() -> 0, false),
            null));
  }

  /** Returns a parent call for a reply reference that belongs to a test probe. */
  private static CallContext assumedParent() {
    long deadlineNanos = Timers.system().nowNanos() + PARENT_DEADLINE.toNanos();
    return new CallContext(
        "", "", NAME, Priority.NORMAL, deadlineNanos, 1, null, null, Baggage.EMPTY);
  }
}
