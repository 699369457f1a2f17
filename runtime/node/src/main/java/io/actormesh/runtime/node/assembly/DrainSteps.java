package io.actormesh.runtime.node.assembly;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * The actions that {@link DrainSequence} orders. No method blocks, and a step that receives a
 * timeout completes within it. Only {@link #drainHost} may need 750 ms more, for stuck handlers.
 */
interface DrainSteps {

  /** Announces the drain to the peers and to Consul, and completes when they have confirmed it. */
  CompletionStage<?> announce();

  /** Signals HTTP clients to close their connections. The ingress still serves all requests. */
  CompletionStage<?> drainIngress();

  /** Closes the open streams of the hosted services. */
  CompletionStage<?> drainStreams(Duration timeout);

  /** Waits for the HTTP requests in flight, and closes the ingress. */
  CompletionStage<?> terminateIngress(Duration timeout);

  /** Waits for the delivery of the messages that have been sent to the clients' references. */
  CompletionStage<?> flushTells(Duration timeout);

  /** Returns the steps of the features in order, such as the handoff of keyed services. */
  List<Function<Duration, CompletionStage<Done>>> featureDrains();

  /** Completes the calls in progress, and rejects queued calls so that their callers retry them. */
  CompletionStage<?> drainHost(Duration timeout);

  /** Stops the shard regions that have no partition left to hand off. */
  void stopShardRegions();

  /** Sends GOAWAY to the connected peers, to announce that no further calls will be served. */
  CompletionStage<?> drainLinks();

  /** Deregisters the node from Consul. */
  CompletionStage<?> deregister();

  /** Exports the buffered spans and access log entries. */
  CompletionStage<?> flushTelemetry();

  /** Stops the features and closes the clients immediately, without involving the peers. */
  void abort();

  /** Stops the singletons, entities and consumers immediately, without a handoff. */
  void stopStatefulWork();

  /** Returns whether the node may leave, once its vote is not needed or the timeout has passed. */
  CompletionStage<Boolean> awaitSpareVote(Duration timeout);

  /** Keeps the node a voter of the mesh, so that its restart can restore a majority. */
  void stopWithoutLeaving();
}
