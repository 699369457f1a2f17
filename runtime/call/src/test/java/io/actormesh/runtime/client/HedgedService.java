package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceState;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A simulated service with {@code hedge-after = p95} and a measured latency of 10 ms. Its instances
 * hold each attempt until the test completes it.
 */
final class HedgedService {

  /** A time that is slightly longer than the hedge delay. */
  static final Duration DELAY = Duration.ofMillis(11);

  final TestClients clients;

  /** The attempts that have arrived since the warm-up. */
  final List<InboundCall> attempts = new ArrayList<>();

  /** Whether attempts start immediately, so that they cannot be canceled. */
  boolean startsAttempts;

  HedgedService(ActorSystem<?> system, int instances, String policy) {
    clients =
        new TestClients(system, "errands { idempotent = on, hedge-after = p95\n" + policy + "\n}")
            .instances(
                Collections.nCopies(instances, InstanceState.READY).toArray(InstanceState[]::new))
            .serve(this::hold);
    for (int i = 0; i < 100; i++) {
      var unused = call();
      clients.advance(Duration.ofMillis(10));
      assertThat(attempts).hasSize(1);
      reply(0);
      attempts.clear();
    }
  }

  private void hold(InboundCall attempt) {
    attempts.add(attempt);
    if (!startsAttempts) {
      attempt.onRecall(
          () -> {
            var unused =
                attempt.refuse(Refusal.of(RefusalReason.RECALLED, "canceled"), LoadReport.NONE);
          });
    }
  }

  CompletableFuture<TestContract.Done> call() {
    return clients.call(Duration.ofSeconds(5));
  }

  /** Makes a call and waits for the hedge delay. */
  CompletableFuture<TestContract.Done> slowCall() {
    CompletableFuture<TestContract.Done> call = call();
    clients.advance(DELAY);
    return call;
  }

  void reply(int attempt) {
    TestClients.complete(attempts.get(attempt), Optional.empty());
  }

  void reject(int attempt, RefusalReason reason) {
    TestClients.complete(attempts.get(attempt), TestClients.refusal(reason, 0));
  }

  int instance(int attempt) {
    return attempts.get(attempt).instance();
  }

  HedgeSnapshot stats() {
    return clients.clients.hedging().stats().get(0);
  }
}
