package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that all clients of a node share.
 *
 * @hidden
 */
@ApiStatus.Internal
public record ClientEnvironment(
    Node node, Routing routing, Encoding encoding, Futures futures, Observation observation) {

  /**
   * The calling node.
   *
   * @param name the node's name, which is the caller name for calls that are not made by a service
   * @param timers the node's clock and timers
   * @param random a thread-safe generator for trace IDs and backoff delays
   * @param faults whether fault injection is enabled
   * @param groups a fast test of whether this node belongs to the named group of a traffic rule
   * @param hedgeTimer the scheduler for hedge delays
   * @param clock the application clock
   * @hidden
   */
  public record Node(
      String name,
      Timers timers,
      RandomGenerator random,
      boolean faults,
      Predicate<String> groups,
      HedgeTimer hedgeTimer,
      InstantSource clock) {

    /** Creates a node that also uses {@code timers} for hedge delays, and the system clock. */
    public Node(
        String name,
        Timers timers,
        RandomGenerator random,
        boolean faults,
        Predicate<String> groups) {
      this(
          name,
          timers,
          random,
          faults,
          groups,
          (delayNanos, task) -> {
            timers.schedule(Duration.ofNanos(delayNanos), task);
            return null;
          },
          InstantSource.system());
    }
  }

  /**
   * The dependencies for routing and limiting calls.
   *
   * @param routes returns the route for a service name
   * @param links returns the link to an endpoint's node
   * @param quotas this node's state of the cluster-wide quotas
   * @param missingMajority supplies the cause if this node has no majority, and is otherwise fast
   * @hidden
   */
  public record Routing(
      Function<String, ServiceRoute> routes,
      Function<Endpoint, Link> links,
      Policies policies,
      QuotaNode quotas,
      Supplier<Optional<String>> missingMajority) {

    /** Creates the dependencies of a node that is not part of a cluster. */
    public Routing(
        Function<String, ServiceRoute> routes,
        Function<Endpoint, Link> links,
        Policies policies,
        QuotaNode quotas) {
      this(routes, links, policies, quotas, Optional::empty);
    }
  }

  /**
   * The dependencies for encoding messages.
   *
   * @param codecs returns the codec with the given name
   * @param placeholder the reply ref that is passed to message factories
   * @param encodesLocalCalls whether a local call fails like a remote one if it cannot be encoded
   * @param validator the enforcement of the constraints of messages
   * @hidden
   */
  public record Encoding(
      Function<String, PayloadCodec> codecs,
      ByteBufAllocator buffers,
      ClientStreams streams,
      ActorRef<?> placeholder,
      boolean encodesLocalCalls,
      MessageValidator validator) {

    /** Creates the dependencies of a node that does not encode local calls. */
    public Encoding(
        Function<String, PayloadCodec> codecs,
        ByteBufAllocator buffers,
        ClientStreams streams,
        ActorRef<?> placeholder) {
      this(codecs, buffers, streams, placeholder, false, MessageValidator.DEFAULT);
    }
  }

  /**
   * The executors for the futures that clients return.
   *
   * @param stages creates one service's default executor for the asynchronous methods of the
   *     futures
   * @param completions the executor that completes the futures. It must start each task immediately
   *     instead of queueing it, because an earlier task may be blocked in an application callback
   * @param completionThreads the maximum number of threads that complete the futures of one service
   * @hidden
   */
  public record Futures(Supplier<Executor> stages, Executor completions, int completionThreads) {}

  /**
   * The dependencies for observing calls.
   *
   * @param contextOf returns the context of the call to which a reply ref belongs
   * @param overload the downstream overload state of the operations hosted on this node
   * @param tap the registry of open taps, which receive completed calls
   * @param tracing the factory for call and attempt spans, or null if tracing is disabled
   * @hidden
   */
  public record Observation(
      CallMetrics metrics,
      Function<ActorRef<?>, Optional<CallContext>> contextOf,
      OverloadPropagation overload,
      CallTap tap,
      @Nullable Tracing tracing) {}
}
