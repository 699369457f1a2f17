package io.actormesh.runtime.events.topic;

import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.topic.TopicProtocol.Subscribe;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Registers a subscription with its topic, from a node of the subscriber. The registration is
 * repeated periodically, which reports a topic without hosts and restores a registration that the
 * database has lost.
 */
public final class SubscriptionRegistration {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(SubscriptionRegistration.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);

  private final Subscription<?, ?> subscription;
  private final TopicEnvironment node;
  private final ServiceClient<TopicProtocol.Command> topic;
  private final Ticker ticker;
  private final CompletableFuture<Done> firstAttempt = new CompletableFuture<>();
  private final long waitingSinceNanos;
  private volatile boolean registered;
  private volatile @Nullable String problem;

  public SubscriptionRegistration(Subscription<?, ?> subscription, TopicEnvironment node) {
    this.subscription = subscription;
    this.node = node;
    this.ticker = node.timers();
    this.waitingSinceNanos = ticker.nowNanos();
    this.topic =
        Bookkeeping.of(
            node.clients()
                .client(subscription.topic().contract(), subscription.subscriber().name()));
  }

  /** Starts registering. The stage completes after the first attempt, even if that fails. */
  public CompletionStage<Done> start() {
    attempt();
    return firstAttempt;
  }

  /** Returns the reason why the last attempt failed, if it did. */
  public Optional<String> warning() {
    return Optional.ofNullable(problem);
  }

  private void attempt() {
    if (node.leaving().getAsBoolean()) {
      firstAttempt.complete(Done.getInstance());
      return;
    }
    // Without this check, a call would wait for a host until its deadline and delay the startup.
    if (!isHosted()) {
      onFailure(TopicFailures.notHosted(subscription.topic().name()), POLL_INTERVAL);
      return;
    }
    long waitedMillis =
        registered ? 0 : TimeUnit.NANOSECONDS.toMillis(ticker.nowNanos() - waitingSinceNanos);
    var unused =
        topic
            .<Done>askWithStatus(
                replyTo ->
                    new Subscribe(
                        TopicProtocol.SUBSCRIPTIONS_KEY,
                        subscription.topic().type().signature(),
                        subscription.startsAtBeginning(),
                        waitedMillis,
                        replyTo))
            .whenComplete(
                (done, failure) -> {
                  if (failure == null) {
                    onSuccess();
                  } else {
                    onFailure(
                        TopicFailures.describe(TopicFailures.explain(failure)), RETRY_INTERVAL);
                  }
                });
  }

  private boolean isHosted() {
    return node.registry().get().instances(subscription.topic().name()).stream()
        .anyMatch(ServiceInstance::selectable);
  }

  private void onSuccess() {
    if (!registered) {
      LOG.info("Subscription {} is registered", subscription.name());
    }
    registered = true;
    problem = null;
    next(RENEWAL_INTERVAL);
  }

  private void onFailure(String reason, Duration delay) {
    String message =
        (registered ? "Failed to renew the subscription " : "Failed to register the subscription ")
            + subscription.name()
            + "; retrying. "
            + reason;
    if (problem == null) {
      LOG.warn("{}", message);
    }
    problem = message;
    next(delay);
  }

  private void next(Duration delay) {
    firstAttempt.complete(Done.getInstance());
    node.timers().schedule(delay, this::attempt);
  }
}
