package io.actormesh.runtime.access;

import io.actormesh.runtime.link.CallingNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * The node-wide inputs to access control, which apply in addition to each service's policy.
 * Immutable.
 *
 * @param selfSupplier supplies the identity of this node, which changes when its certificate does
 * @param secured whether the node runs with the {@code prod} profile or its mesh extends beyond
 *     loopback
 * @param groups returns a predicate for the groups that a node belongs to, or empty if they are not
 *     yet known
 * @param denials the counters of denied calls
 * @param testKit whether the node has a {@link TestCallerSetup}
 */
public record AccessGate(
    Supplier<CallingNode> selfSupplier,
    boolean secured,
    Function<CallingNode, Optional<Predicate<String>>> groups,
    Denials denials,
    boolean testKit) {

  /** Creates a gate for a node outside the test kit. */
  public AccessGate(
      Supplier<CallingNode> self,
      boolean secured,
      Function<CallingNode, Optional<Predicate<String>>> groups,
      Denials denials) {
    this(self, secured, groups, denials, false);
  }

  /** Returns this gate for the node of an actor system, which may belong to the test kit. */
  public AccessGate in(ClassicActorSystemProvider system) {
    boolean tested =
        system.classicSystem().settings().setup().get(TestCallerSetup.class).isPresent();
    return new AccessGate(selfSupplier, secured, groups, denials, tested);
  }

  /** Returns this node as a caller, with the identity from its current certificate. */
  public CallingNode self() {
    return selfSupplier.get();
  }

  /** A factory for the counters of denied calls, including dry-run denials. Thread-safe. */
  @FunctionalInterface
  public interface Denials {
    /**
     * Returns the counter of one caller's denied calls. The result is cached with the access
     * decision.
     *
     * @param dryRun whether the calls are allowed despite the denial
     */
    Runnable of(String service, String operation, String caller, boolean dryRun);
  }

  /** A gate for nodes that have no groups or metrics and are not secured. */
  public static final AccessGate OPEN =
      new AccessGate(
          () -> new CallingNode("", "", 0),
          false,
          node -> Optional.of(group -> false),
          (service, operation, caller, dryRun) -> () -> {});

  /** Creates the access check for an operation that this node serves. */
  public OperationAccess of(String service, String operation) {
    return new OperationAccess(
        this, new AccessTarget(service, operation, AccessTarget.Kind.CONTRACT));
  }

  /** Creates the access check for an operation of an external service. */
  public OperationAccess ofExternal(String service, String operation) {
    return new OperationAccess(
        this, new AccessTarget(service, operation, AccessTarget.Kind.EXTERNAL));
  }
}
