package io.actormesh.runtime.node;

import io.actormesh.runtime.config.ContextModes;
import io.actormesh.runtime.context.Framework;
import io.actormesh.runtime.context.StackAssumptions;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.policy.CallerPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the code that infers its user from the thread, although authorization depends on it. */
final class AmbientRisks {
  private static final Logger LOG = LoggerFactory.getLogger(AmbientRisks.class);
  private static final Set<CallerPattern.Kind> BY_IDENTITY =
      Set.of(
          CallerPattern.Kind.IDENTITY,
          CallerPattern.Kind.AUTHENTICATED,
          CallerPattern.Kind.ANONYMOUS);

  private final NodePlan plan;
  private final Host host;
  private final AtomicBoolean logged = new AtomicBoolean();

  AmbientRisks(NodePlan plan, Host host) {
    this.plan = plan;
    this.host = host;
  }

  /** Verifies the stack inspection, unless no code on this node relies on it. */
  CompletionStage<Done> verify(ActorSystem<?> system) {
    return plan.features().contexts().areAllExplicit()
        ? CompletableFuture.completedFuture(Done.getInstance())
        : StackAssumptions.verify(system);
  }

  /** Returns the problems that have occurred. */
  List<String> observed() {
    return Stream.concat(StackAssumptions.warning().stream(), host.crossedUsers().stream())
        .toList();
  }

  /** Returns the risk under the current policies, and logs it when it first appears. */
  List<String> configured() {
    List<String> guards = new ArrayList<>();
    List<String> guarded =
        plan.policies().services().stream().filter(this::hasIdentityRules).sorted().toList();
    if (!guarded.isEmpty()) {
      guards.add("the identity rules of " + String.join(", ", guarded));
    }
    if (Framework.hasMethodSecurity()) {
      guards.add("Spring's method security");
    }
    List<String> callers = guards.isEmpty() ? List.of() : ambientCallers();
    if (callers.isEmpty()) {
      return List.of();
    }
    String risk =
        "These callers have context = ambient, so their deferred or shared work can pass "
            + String.join(" and ", guards)
            + " as another user or as none: "
            + String.join(", ", callers)
            + ".";
    if (logged.compareAndSet(false, true)) {
      LOG.warn(
          "{} Bind their calls, and set actormesh.context = explicit. See docs/reference/request-context.md",
          risk);
    }
    return List.of(risk);
  }

  private List<String> ambientCallers() {
    ContextModes modes = plan.features().contexts();
    // A singleton is planned on nodes that do not run it, and a service can be hosted later.
    Stream<String> services =
        Stream.concat(
            plan.hostings().stream().map(hosting -> hosting.contract().name()),
            host.status().stream().map(HostedServiceStatus::service));
    return Stream.concat(
            services.filter(name -> !modes.isExplicit(name)).distinct().sorted(),
            modes.nodeExplicit() ? Stream.empty() : Stream.of("the node's routes and clients"))
        .toList();
  }

  private boolean hasIdentityRules(String service) {
    return plan.policies().current(service).access().rules().stream()
        .flatMap(rule -> rule.callers().stream())
        .anyMatch(caller -> BY_IDENTITY.contains(caller.kind()));
  }
}
