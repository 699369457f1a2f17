package io.actormesh.runtime.admin;

import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.EntityEvent;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.entity.verify.VerificationPage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** A stub with one entity key, one event and one reminder. */
final class FakeEntities implements Entities {

  @Override
  public CompletionStage<List<String>> keys(String after, int limit) {
    return CompletableFuture.completedStage(List.of("ann"));
  }

  @Override
  public CompletionStage<List<EntityEvent>> events(String key, long from, int limit) {
    return CompletableFuture.completedStage(
        List.of(new EntityEvent(1, Instant.EPOCH, "1/cart/event", "{}", "")));
  }

  @Override
  public CompletionStage<Done> passivate(String key) {
    return CompletableFuture.completedStage(Done.getInstance());
  }

  @Override
  public CompletionStage<Integer> erase(String key) {
    return CompletableFuture.completedStage(2);
  }

  @Override
  public CompletionStage<List<EntityReminder>> reminders(String key, int limit) {
    return CompletableFuture.completedStage(
        List.of(
            new EntityReminder(
                "ann", "expiry", Instant.EPOCH, Duration.ZERO, "", 0, "1/cart/expire", true)));
  }

  @Override
  public CompletionStage<Boolean> cancelReminder(String key, String name) {
    return CompletableFuture.completedStage(true);
  }

  @Override
  public CompletionStage<VerificationPage> verifyPage(Optional<String> key, String cursor) {
    return CompletableFuture.completedStage(new VerificationPage(1, List.of(), ""));
  }

  @Override
  public CompletionStage<Integer> releaseKeys(String key) {
    return CompletableFuture.completedStage(1);
  }
}
