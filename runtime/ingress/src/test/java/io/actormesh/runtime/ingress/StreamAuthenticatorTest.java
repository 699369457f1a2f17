package io.actormesh.runtime.ingress;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the periodic check of open streams by the application's authenticator. */
@Tag("full")
class StreamAuthenticatorTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Map<String, CompletionStage<Optional<HttpCaller>>> sessions =
      new ConcurrentHashMap<>();
  private final Queue<String> checked = new ConcurrentLinkedQueue<>();

  @Test
  void authenticatorEndsAStreamByRejectingItButNotByFailing() throws Exception {
    try (IngressFixture ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                "auth.api-keys.keys.ann.environment = KEY", Map.of("KEY", "a")),
            Feed.EXPOSED,
            null,
            List.of(),
            this::authenticate)) {
      ingress.gateway.respondWith(
          message -> completedFuture(Source.single(Feed.Tick.of(7)).concat(Source.never())));
      var failing = open(ingress, "failing");
      var valid = open(ingress, "valid");
      var rejected = open(ingress, "rejected");
      await().atMost(TIMEOUT).until(() -> ingress.observer.startedStreams.size() == 3);

      // A stream is checked again only if it has survived its previous check.
      sessions.put("failing", failedFuture(new IOException("The store is down")));
      skipMinutesUntil(ingress, () -> Collections.frequency(checked, "failing") > 2);
      sessions.put("rejected", failedFuture(new SecurityException()));
      skipMinutesUntil(ingress, rejected::isDone);

      assertThat(rejected.join()).contains("MESH-BAD-CREDENTIALS");
      await().atMost(TIMEOUT).until(() -> !ingress.observer.closedStreams.isEmpty());
      assertThat(ingress.observer.closedStreams).singleElement().asString().endsWith("revoked");
      assertThat(List.of(failing, valid)).noneMatch(CompletableFuture::isDone);
    }
  }

  private CompletionStage<Optional<HttpCaller>> authenticate(HttpHeaders headers) {
    String session = headers.firstValue("Authorization").orElseThrow();
    checked.add(session);
    return requireNonNull(sessions.get(session));
  }

  private CompletableFuture<String> open(IngressFixture ingress, String session) {
    sessions.put(session, completedFuture(Optional.of(HttpCaller.of(session))));
    var request =
        ingress
            .request("GET", "/feeds/a")
            .headers("Authorization", session, "Accept", "text/event-stream");
    return ingress
        .client
        .sendAsync(request.build(), BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  /** Repeatedly advances the clock by the interval between two checks of a stream. */
  private static void skipMinutesUntil(IngressFixture ingress, BooleanSupplier condition) {
    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              ingress.tickerOffset = ingress.tickerOffset.plusMinutes(1);
              return condition.getAsBoolean();
            });
  }
}
