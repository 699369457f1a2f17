package io.actormesh.runtime.node.parts;

import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The node's interface to the running HTTP ingress. It keeps the node independent of the optional
 * ingress module.
 */
public interface IngressPort {

  int port();

  List<NodeWarning> warnings();

  List<HardLimitUsage> hardLimitUsage();

  /** Returns the expiry times of the CAs that verify the calls of remote clusters, by purpose. */
  Map<String, Supplier<Optional<Instant>>> authorityExpiries();

  /** Replaces the routes and the access rules with the ones of another plan. */
  void reload(NodePlan next);

  /** Describes the route that a request would match. */
  Map<String, String> explain(String method, String url, Map<String, String> headers);

  /**
   * Starts draining the ingress. Clients are signaled to close their connections, but all requests
   * are still served.
   */
  CompletionStage<Done> drain();

  /** Closes the port. Requests in flight may complete until {@code hardDeadline} has elapsed. */
  CompletionStage<Done> terminate(Duration hardDeadline);
}
