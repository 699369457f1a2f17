package io.actormesh.runtime.ingress.server;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.auth.AuthenticatedCaller;
import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.ingress.connection.RequestSource;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.PropagatedNames;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RequestHead;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Test;

class StreamCredentialsTest {

  private static final HttpRequest REQUEST = HttpRequest.create("/");
  private static final RequestHead HEAD =
      RequestHead.read(REQUEST, new Random(1), new PropagatedNames(Set.of(), Set.of(), ""));
  private static final Optional<ProblemDetails> DENIED =
      Optional.of(RequestAuthorizer.problem(CredentialRejection.UNKNOWN_KEY));

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final List<StreamEnd> ends = new ArrayList<>();
  private final List<CompletableFuture<Optional<ProblemDetails>>> applicationCalls =
      new ArrayList<>();
  private int version;
  private int rechecks;
  private boolean hasApplication;
  private Optional<ProblemDetails> denial = Optional.empty();
  private final StreamCredentials guard =
      new StreamCredentials(
          () ->
              new StreamCredentials.Check(
                  version, hasApplication, (exchange, application) -> recheck(application)),
          () -> Instant.ofEpochMilli(time.nowMillis()),
          time,
          Runnable::run);

  private CompletionStage<Optional<ProblemDetails>> recheck(boolean callApplication) {
    if (callApplication) {
      applicationCalls.add(new CompletableFuture<>());
      return applicationCalls.get(applicationCalls.size() - 1);
    }
    rechecks++;
    return completedFuture(denial);
  }

  private Runnable open(long expiresAtMillis) {
    var exchange = new RequestExchange(new RequestSource(REQUEST, null, false, null), HEAD, 0);
    exchange.expiresAtMillis = expiresAtMillis;
    exchange.caller = new AuthenticatedCaller("ann", Set.of(), Set.of());
    return guard.watch(exchange, abort -> ends.add(abort.end()));
  }

  @Test
  void tenThousandStreamsShareOneTimerAndAreVerifiedOnceUntilTheyExpire() {
    for (int i = 0; i < 10_000; i++) {
      var unused = open(30_000);
    }
    assertThat(time.pendingTimers()).isOne();
    time.advance(Duration.ofSeconds(29));
    assertThat(ends).isEmpty();

    time.advance(Duration.ofSeconds(1));

    assertThat(ends).hasSize(10_000).containsOnly(StreamEnd.EXPIRED);
    assertThat(rechecks).isEqualTo(10_000);
    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void timerRunsOnlyWhileStreamsAreOpen() {
    assertThat(time.pendingTimers()).isZero();
    open(500).run();
    time.advance(Duration.ofSeconds(1));
    assertThat(time.pendingTimers()).isZero();
    assertThat(ends).isEmpty();

    var unused = open(500);
    time.advance(Duration.ofSeconds(1));
    assertThat(ends).containsExactly(StreamEnd.EXPIRED);
  }

  @Test
  void changeOfKeysOrRulesEndsDeniedStream() {
    var unused = open(Long.MAX_VALUE);
    time.advance(Duration.ofSeconds(5));
    version++;
    denial = DENIED;

    time.advance(Duration.ofSeconds(1));

    assertThat(ends).containsExactly(StreamEnd.REVOKED);
  }

  @Test
  void callsApplicationOncePerMinuteWithLimitedConcurrency() {
    hasApplication = true;
    for (int i = 0; i < 10; i++) {
      var unused = open(Long.MAX_VALUE);
    }
    time.advance(Duration.ofSeconds(59));
    assertThat(applicationCalls).isEmpty();
    time.advance(Duration.ofSeconds(5));
    assertThat(applicationCalls).hasSize(8);

    applicationCalls.get(0).complete(DENIED);
    applicationCalls
        .get(1)
        .completeExceptionally(new IllegalStateException("expected by the test"));
    for (int i = 2; i < 10; i++) {
      applicationCalls.get(i).complete(Optional.empty());
    }
    time.advance(Duration.ofSeconds(59));

    assertThat(ends).containsExactly(StreamEnd.REVOKED);
    assertThat(applicationCalls).hasSize(10);
    time.advance(Duration.ofSeconds(1));
    assertThat(applicationCalls).hasSize(18);
  }
}
