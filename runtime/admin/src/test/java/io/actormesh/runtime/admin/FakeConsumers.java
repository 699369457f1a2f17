package io.actormesh.runtime.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** A mesh with one consumer named {@code stock}, whose key {@code ann} is failing at event 7. */
record FakeConsumers(Map<String, String> missing) implements ConsumerAdmin {

  @Override
  public CompletionStage<Listing> list() {
    var status =
        new ConsumerStatus("stock", "cart", 3, Instant.EPOCH, 1, List.of("n1"), List.of(), false);
    return completedStage(new Listing(List.of(new Registered(status, "n1:7355")), missing));
  }

  @Override
  public CompletionStage<Page> parked(Registered consumer, String after, int limit) {
    return completedStage(new Page(List.of(new ParkedKey("ann", 7, 2, Instant.EPOCH, "no")), ""));
  }

  @Override
  public CompletionStage<Integer> retry(Registered consumer, String key) {
    return completedStage(1);
  }

  @Override
  public CompletionStage<Boolean> skip(Registered consumer, String key, long sequenceNumber) {
    return completedStage(key.equals("ann") && sequenceNumber == 7);
  }

  @Override
  public CompletionStage<Done> retire(Registered consumer) {
    return completedStage(Done.getInstance());
  }

  @Override
  public CompletionStage<Integer> change(
      Registered consumer, ConsumerChange change, String key, long sequenceNumber) {
    return completedStage(1);
  }
}
