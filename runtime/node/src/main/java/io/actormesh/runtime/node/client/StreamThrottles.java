package io.actormesh.runtime.node.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.quota.QuotaNode;
import io.actormesh.throttle.quota.StreamQuota;
import io.actormesh.throttle.stream.RateLimit;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;

/** The flows that {@code ServiceClients.throttle} returns on one node. Thread-safe. */
public final class StreamThrottles {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StreamThrottles.class);

  private final String node;
  private final QuotaNode quotas;
  private final Timers timers;
  private final SharedKillSwitch killSwitch = KillSwitches.shared("stream-quotas");
  private volatile boolean joined;

  public StreamThrottles(String node, QuotaNode quotas, Timers timers) {
    this.node = node;
    this.quotas = quotas;
    this.timers = timers;
  }

  public <T> Flow<T, T, NotUsed> flow(String name, Rate rate, ToLongFunction<T> cost) {
    requireNonNull(rate, "rate");
    requireNonNull(cost, "cost");
    if (requireNonNull(name, "name").isBlank()) {
      throw new IllegalArgumentException("name: '" + name + "' (expected: not blank)");
    }
    StreamQuota quota =
        quotas.streamQuota(name, rate, warning -> LOG.warn("{}", warning), timers.nowNanos());
    return RateLimit.flow(quota, cost, timers::nowNanos).via(killSwitch.<T>flow());
  }

  /** Fails the streams as soon as this node has left, and the other nodes divide its share. */
  public void onMembersChanged(MembershipView view) {
    if (view.selfMember().filter(self -> self.status() != MemberStatus.DOWN).isPresent()) {
      joined = true;
    } else if (joined) {
      close();
    }
  }

  /** Fails all current and future streams, including those of other actor systems. Idempotent. */
  public void close() {
    killSwitch.abort(
        new IllegalStateException(
            "The node "
                + node
                + " has left the mesh, so its streams no longer have a share of any quota."
                + " Run the stream on a running node."));
  }
}
