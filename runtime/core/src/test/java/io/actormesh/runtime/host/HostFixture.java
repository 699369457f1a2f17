package io.actormesh.runtime.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.resilience.RetrySettings;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.host.instance.InstanceChange;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.policy.CallerWeights;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.TrafficPolicy;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;

/** A host with a dedicated actor system and a policy that the test can change. */
public final class HostFixture implements AutoCloseable {

  /** The deadline of a call that must start and then expire. It allows for a busy, cold JVM. */
  public static final Duration SHORT_DEADLINE = Duration.ofSeconds(1);

  public static final Config CONFIG =
      ConfigFactory.parseString(
              """
              pekko.loglevel = WARNING
              pekko.actor.provider = local
              """)
          .withFallback(ConfigFactory.load());

  public final ActorTestKit kit;
  public final Host host;
  final HostDispatchers dispatchers;
  final List<InstanceChange> changes = new CopyOnWriteArrayList<>();
  public final Counters counters = new Counters();
  private final Map<String, PublishedPolicy> policies = new ConcurrentHashMap<>();

  public HostFixture() {
    this(CONFIG, List.of());
  }

  public HostFixture(Config config, List<EventLoop> loops) {
    this(config, loops, Ticker.system());
  }

  public HostFixture(Config config, List<EventLoop> loops, Ticker ticker) {
    kit = ActorTestKit.create(config);
    dispatchers = new HostDispatchers(kit.system(), loops, ticker, Duration.ofMillis(50));
    PayloadCodec text = new TextCodec();
    host =
        new Host(
            kit.system(),
            ticker,
            this::policy,
            dispatchers,
            (service, instance) -> counters,
            new HostStreams(
                new StreamRunner(kit.system(), HostDispatchers.POOL),
                Duration.ofSeconds(10),
                Duration.ofSeconds(5)),
            name -> Optional.of(text).filter(codec -> codec.name().equals(name)),
            AccessGate.OPEN,
            null);
    host.addInstanceListener(changes::add);
  }

  public PublishedPolicy policy(String service) {
    return policies.computeIfAbsent(service, name -> new PublishedPolicy(new Policy().of(name)));
  }

  public HostFixture with(Policy policy) {
    policy("probe").publish(policy.of("probe"));
    return this;
  }

  public HostFixture serve(Supplier<Behavior<Probe.Command>> behavior) {
    return serve(Probe.CONTRACT, behavior);
  }

  public <C> HostFixture serve(ServiceContract<C> contract, Supplier<Behavior<C>> behavior) {
    host.host(contract, behavior).toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
    return this;
  }

  public FakeCall say(String text) {
    return FakeCall.remote(key("say"), bytes(text));
  }

  FakeCall check(String text) {
    return FakeCall.remote(key("check"), bytes(text));
  }

  public FakeCall note(String text) {
    return FakeCall.remote(key("note"), bytes(text));
  }

  public FakeCall call(FakeCall call) {
    host.onCall(call);
    return call;
  }

  public HostedServiceStatus.InstanceStatus status() {
    return host.status().get(0).instances().get(0);
  }

  public static OperationKey key(String operation) {
    return key(Probe.CONTRACT, operation);
  }

  public static OperationKey key(ServiceContract<?> contract, String operation) {
    var found = contract.operation(operation).orElseThrow();
    return new OperationKey(contract.name(), operation, "text", found.schema(), found.oneWay());
  }

  /** Returns the binding of a {@link Probe} operation without access restrictions. */
  public static OperationBinding<Probe.Command> binding(String operation) {
    var found = Probe.CONTRACT.operation(operation).orElseThrow();
    return new OperationBinding<>(
        found,
        new TextCodec().of(found),
        new OverloadPropagation().of("probe", "say"),
        AccessGate.OPEN.of("probe", "say"));
  }

  static ByteBuf bytes(String text) {
    return Unpooled.copiedBuffer(text, UTF_8);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
    host.close();
    dispatchers.close();
  }

  /** A policy builder whose default limits are small enough for tests to reach. */
  public static final class Policy {
    int instances = 1;
    int inFlight = 64;
    int queue = 64;
    long queueBytes = 1 << 20;
    boolean shadow;
    boolean newestFirst;
    int streams = 100;
    int maxPayload = 64 * 1024;
    ExecutionModel execution = ExecutionModel.DISPATCHER;
    AccessPolicy access = AccessPolicy.OPEN;
    LimitAlgorithm algorithm = LimitAlgorithm.ADAPTIVE;
    List<CallLimit> limits = List.of();
    CallerWeights weights = new CallerWeights(Map.of());
    Duration minBackoff = Duration.ofMillis(20);
    Duration maxBackoff = Duration.ofSeconds(1);

    Policy instances(int n) {
      instances = n;
      return this;
    }

    Policy inFlight(int n) {
      inFlight = n;
      return this;
    }

    Policy queue(int n) {
      queue = n;
      return this;
    }

    Policy queueBytes(long n) {
      queueBytes = n;
      return this;
    }

    Policy maxPayload(int n) {
      maxPayload = n;
      return this;
    }

    Policy access(AccessPolicy value) {
      access = value;
      return this;
    }

    public Policy limits(CallLimit... callLimits) {
      limits = List.of(callLimits);
      return this;
    }

    Policy weights(Map<String, Integer> byCaller) {
      weights = new CallerWeights(byCaller);
      return this;
    }

    Policy algorithm(LimitAlgorithm value) {
      algorithm = value;
      return this;
    }

    public Policy on(ExecutionModel model) {
      execution = model;
      return this;
    }

    Policy backoff(Duration min, Duration max) {
      minBackoff = min;
      maxBackoff = max;
      return this;
    }

    public ServicePolicy of(String service) {
      return new ServicePolicy(
          service,
          "text",
          execution,
          instances,
          maxPayload,
          BalanceSettings.DEFAULTS,
          EjectionSettings.DEFAULTS,
          TrafficPolicy.NONE,
          access,
          new ServicePolicy.Throttle(
              1024,
              inFlight,
              queue,
              queueBytes,
              streams,
              512,
              100,
              Duration.ofSeconds(3),
              shadow,
              0,
              0,
              0,
              newestFirst,
              List.of(),
              limits,
              weights,
              algorithm),
          BudgetSettings.DEFAULTS,
          new ServicePolicy.Restart(minBackoff, maxBackoff),
          new ServicePolicy.Health(Duration.ofSeconds(5), Duration.ofSeconds(1), 3, 2),
          new OperationPolicy(
              Duration.ofSeconds(15), Priority.NORMAL, false, 3, RetrySettings.DEFAULTS),
          Map.of());
    }
  }

  /** An observer that counts the events reported by the host. */
  public static final class Counters implements InstanceObserver {
    final AtomicInteger replies = new AtomicInteger();
    public final AtomicInteger duplicateReplies = new AtomicInteger();
    public final AtomicInteger lateReplies = new AtomicInteger();
    final AtomicInteger replaced = new AtomicInteger();
    final AtomicInteger abandoned = new AtomicInteger();
    final List<RefusalReason> failureReasons = new CopyOnWriteArrayList<>();

    @Override
    public void onReplied(long serviceNanos, boolean error) {
      replies.incrementAndGet();
    }

    @Override
    public void onRejected(RefusalReason reason, Priority priority) {
      failureReasons.add(reason);
    }

    @Override
    public void onEvicted(RefusalReason reason, Priority priority) {
      failureReasons.add(reason);
    }

    @Override
    public void onFailed(RefusalReason reason, Priority priority, long serviceNanos) {
      failureReasons.add(reason);
    }

    @Override
    public void onDuplicateReply() {
      duplicateReplies.incrementAndGet();
    }

    @Override
    public void onLateReply() {
      lateReplies.incrementAndGet();
    }

    @Override
    public void onAbandoned() {
      abandoned.incrementAndGet();
    }

    @Override
    public void onReplaced() {
      replaced.incrementAndGet();
    }
  }
}
