package io.actormesh.runtime.client;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.throttle.AdmissionLevel;
import io.actormesh.throttle.quota.QuotaNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the cost of the limits that a caller checks before it sends a call: the default limits,
 * and optionally three additional limits. This class shares a package with the limit classes
 * because they are package-private.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 10, time = 200, timeUnit = TimeUnit.MILLISECONDS)
@NullUnmarked
public class CallerLimitsBenchmark {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("till", Command.class);

  /**
   * Three additional limits: a total rate, a rate per caller and a concurrency limit per caller.
   */
  private static final String EXTRA_LIMITS =
      """
      actormesh.services.default.throttle.limits = [
        { name = all, when { operation = pay }, rate = 1000000 }
        { name = each, key = caller, rate = 1000000 }
        { name = at-once, key = caller, in-flight = 1000 }
      ]
      """;

  /** Whether {@code throttle.limits} contains the three additional limits. Set by JMH. */
  @Param({"false", "true"})
  public boolean threeMore;

  private CallerLimits limits;
  private Call<Command> normal;
  private Call<Command> sheddable;

  sealed interface Command {}

  record Pay(ActorRef<String> replyTo) implements Command {}

  /**
   * Creates the limits for a service that is so overloaded that callers reject sheddable calls
   * locally.
   */
  @Setup
  public void setUp() {
    ServicePolicy policy =
        ConfiguredPolicies.load(
                ConfigFactory.parseString(threeMore ? EXTRA_LIMITS : "")
                    .withFallback(ConfigFactory.parseResources("reference.conf"))
                    .resolve())
            .of("till")
            .current();
    CallerQuotas quotas =
        new CallerQuotas("till", new QuotaNode("self", 0), () -> policy.throttle());
    limits = new CallerLimits(policy::throttle, quotas, () -> 0, holder -> {});
    Operation<Command> operation = CONTRACT.operations().get(0);
    OperationTarget<Command> target =
        new OperationTarget<>(
            operation,
            null,
            group -> false,
            new OperationKey("till", operation.name(), "cbor", operation.schema(), false),
            null,
            null,
            List.of(),
            limits,
            limits.newOverloadTracker(),
            null,
            null,
            null,
            null,
            null);
    long now = TimeUnit.SECONDS.toNanos(1);
    for (int i = 0; i <= 100; i++) {
      target.overload().onReply(AdmissionLevel.SUBLEVELS, i * now / 100);
    }
    normal = call(target, policy, Priority.NORMAL, now);
    sheddable = call(target, policy, Priority.SHEDDABLE, now);
    if (limits.tryAcquire(sheddable) == null) {
      throw new IllegalStateException("The setup failed to create an overload.");
    }
  }

  private static Call<Command> call(
      OperationTarget<Command> target, ServicePolicy policy, Priority priority, long now) {
    CallSettings terms =
        new CallSettings(
            "front",
            priority,
            now,
            2 * now,
            null,
            null,
            0,
            "",
            true,
            Baggage.EMPTY,
            null,
            0,
            null,
            policy,
            policy.operation("pay"));
    return new Call<>(
        null, target, new Pay(null), terms, CallValues.NONE, 0, (call, outcome) -> {});
  }

  /** Admits a call and records its completion. */
  @Benchmark
  public @Nullable Object admitted() {
    Object rejection = limits.tryAcquire(normal);
    if (rejection == null) {
      limits.release(normal, normal.startedNanos);
    }
    return rejection;
  }

  /** Rejects a sheddable call locally. */
  @Benchmark
  public @Nullable Object rejected() {
    return limits.tryAcquire(sheddable);
  }
}
