package io.actormesh.state;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Failed;
import io.actormesh.runtime.state.LaneStore.Grant;
import io.actormesh.runtime.state.LaneStore.Handled;
import io.actormesh.runtime.state.LaneStore.KeyPage;
import io.actormesh.runtime.state.LaneStore.LanePage;
import io.actormesh.runtime.state.LaneStore.Outcome;
import io.actormesh.runtime.state.LaneStore.Released;
import io.actormesh.runtime.state.LaneStore.Request;
import io.actormesh.runtime.state.LaneStore.Snapshot;
import io.actormesh.runtime.state.LaneStore.Totals;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.consumer.LaneScans;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.throttle.Rate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The behavior of a {@link LaneStore} on every database. */
abstract class LaneStoreContract extends ConsumerStoreContract {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final LaneLimits TWO = LaneLimits.concurrency(2);

  private final ApplicationClock clock;
  private final LaneStore lanes;
  private final RegisteredConsumer consumer;

  LaneStoreContract(ConsumerFixture db) {
    super(db);
    this.clock = db.clock;
    this.lanes = store.lanes();
    this.consumer = fromNow();
  }

  @Test
  void claimsStopAtTheConcurrencyUntilAnOutcomeIsStored() throws Exception {
    add("busy", "c");
    clock.advance(Duration.ofMillis(5));
    add("busy", "a", "b");
    add("quiet", "q");

    List<Grant> grants =
        lanes.claim(consumer, List.of(all("busy"), all("idle"), all("quiet")), TWO, MINUTE);
    List<Claim> busy = grants.get(0).claims();
    assertThat(keys(busy)).hasSize(2).startsWith("c");
    assertThat(grants.get(0).nextReady().orElseThrow()).isAfter(clock.instant());
    assertThat(grants.get(1))
        .isEqualTo(new Grant("idle", List.of(), Optional.empty(), Optional.empty(), false));
    assertThat(keys(grants.get(2).claims())).containsExactly("q");
    assertThat(busy).noneMatch(Claim::hiddenAttempt);
    assertThat(claim("busy")).isEmpty();
    assertThat(lanes.totals(consumer, Counted.NO_DEADLINE).value())
        .isEqualTo(new Totals(1, 3, 2, 0));

    assertThat(lanes.finish(consumer, List.of(handled(busy.get(0), false)))).isEmpty();
    assertThat(db.keys(consumer)).doesNotContain("c");
    Grant blocked = request(new Request("busy", 9, 9, 2));
    assertThat(blocked.claims()).isEmpty();
    assertThat(blocked.nextReady()).isPresent();
    assertThat(claim("busy")).hasSize(1);
  }

  @Test
  void expiredClaimIsAHiddenAttemptAndItsLateOutcomeIsIgnored() throws Exception {
    add("lane", "a");
    Claim lost = claim("lane").get(0);
    assertThat(readyLanes(consumer)).isEmpty();
    clock.advance(MINUTE);
    assertThat(readyLanes(consumer)).containsExactly("lane");
    assertThat(lanes.snapshot(consumer, "lane").waiting()).isEqualTo(1);

    Claim second = claim("lane").get(0);
    assertThat(second.hiddenAttempt()).isTrue();
    finish(handled(lost, false));
    finish(failed(lost, 1, MINUTE));
    assertThat(lanes.snapshot(consumer, "lane").running()).isEqualTo(1);
    assertThat(first("a").failure()).isEmpty();

    finish(new Released(second));
    assertThat(claim("lane")).singleElement().matches(Claim::hiddenAttempt);
  }

  @Test
  void rateSpacesTheStartsAndRespectsAChange() throws Exception {
    add("lane", "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l");
    limit("lane", new Rate(1, Duration.ofHours(1), 2));
    Grant burst = request(all("lane"));
    assertThat(burst.claims()).hasSize(2);
    Instant permitted = burst.claims().get(0).startAt().plus(Duration.ofHours(1));
    assertThat(lanes.snapshot(consumer, "lane").permittedAt()).isEqualTo(permitted);
    assertThat(burst.nextReady().orElseThrow())
        .isBetween(permitted.minus(LaneStore.RESERVATION), permitted);
    burst.claims().forEach(claim -> finish(handled(claim, false)));
    assertThat(claim("lane")).isEmpty();
    clock.advance(Duration.ofHours(1));
    assertThat(claim("lane")).hasSize(1);

    limit("lane", new Rate(50, Duration.ofSeconds(1), 1));
    assertThat(claim("lane")).isEmpty();
    clock.advance(Duration.ofSeconds(1));
    List<Claim> paced = claim("lane");
    Instant start = paced.get(0).startAt();
    assertThat(paced)
        .extracting(Claim::startAt)
        .containsExactly(start, start.plusMillis(20), start.plusMillis(40));
  }

  @Test
  void limitsAndPausesAreStoredAndListed() throws Exception {
    add("b", "b1", "b2", "b3");
    add("ä", "x");
    add("d", "y");
    lanes.setPaused(consumer, "b", true);
    lanes.setPaused(consumer, "c", false);
    lanes.setLimits(consumer, "a", Optional.of(TWO.withRate(Rate.perSecond(5))), current -> true);
    lanes.setLimits(consumer, "b", Optional.of(LaneLimits.concurrency(1)), current -> true);

    assertThat(lanes.setLimits(consumer, "a", Optional.empty(), Optional::isEmpty)).isFalse();
    assertThat(request(all("b")))
        .isEqualTo(new Grant("b", List.of(), Optional.empty(), Optional.empty(), false));
    assertThat(readyLanes(consumer)).containsExactlyInAnyOrder("d", "ä");
    assertThat(lanes.list(consumer, "", 3))
        .extracting(Snapshot::lane)
        .containsExactly("a", "b", "d");
    assertThat(lanes.list(consumer, "d", 3)).extracting(Snapshot::lane).containsExactly("ä");
    assertThat(lanes.snapshot(consumer, "a").limits()).contains(TWO.withRate(Rate.perSecond(5)));
    assertThat(lanes.snapshot(consumer, "b"))
        .matches(it -> it.paused() && it.waiting() == 3 && it.oldest().isPresent());
    assertThat(lanes.totals(consumer, Counted.NO_DEADLINE).value())
        .isEqualTo(new Totals(5, 0, 3, 1));

    lanes.setPaused(consumer, "b", false);
    assertThat(claim("b")).hasSize(1);
    lanes.setLimits(consumer, "b", Optional.empty(), current -> true);
    assertThat(claim("b")).hasSize(1);
  }

  @Test
  void repeatedFailuresWaitBehindOtherEventsUntilAnOperatorRetriesThem() throws Exception {
    add("lane", "old");
    finish(failed(claim("lane").get(0), 2, MINUTE));
    Grant early = request(all("lane"));
    assertThat(early.claims()).isEmpty();
    assertThat(early.nextReady()).isEmpty();
    assertThat(early.nextRetry()).contains(first("old").failure().orElseThrow().nextAttempt());

    clock.advance(MINUTE.multipliedBy(2));
    assertThat(readyLanes(consumer)).containsExactly("lane");
    assertThat(request(new Request("lane", 9, 0, 0)).claims()).isEmpty();
    add("lane", "new");
    List<Claim> both = claim("lane");
    assertThat(keys(both)).containsExactly("new", "old");
    assertThat(both.get(1).pending().failure().orElseThrow().attempts()).isEqualTo(2);

    both.forEach(claim -> finish(failed(claim, 3, MINUTE)));
    assertThat(store.retry(consumer, "old")).isTrue();
    assertThat(keys(request(new Request("lane", 9, 0, 0)).claims())).containsExactly("old");
    assertThat(store.retryAll(consumer)).isEqualTo(1);
    assertThat(keys(request(new Request("lane", 9, 0, 0)).claims())).containsExactly("new");
  }

  @Test
  void backlogHasNoAgeWhileEventsOnlyWaitInLanes() throws Exception {
    add("lane", "a");
    db.fill(source.persistenceId("a"), 2, 2, 1);
    assertThat(store.backlog(consumer))
        .isEqualTo(new ConsumerBacklog(2, 0, Optional.empty(), false));

    finish(failed(claim("lane").get(0), 2, MINUTE));
    assertThat(store.backlog(consumer).oldest()).isPresent();
    assertThat(store.retry(consumer, "a")).isTrue();
    db.persist(source, "unassigned", "one");
    assertThat(store.backlog(consumer).oldest()).contains(first("unassigned").since());
  }

  @Test
  void eventsOfAKeyStayInOrder() throws Exception {
    db.persist(source, "a", "one", "two");
    db.persist(source, "a", "three");
    db.persist(source, "a", "four");
    lanes.assign(consumer, List.of(new Assignment("a", 3, "lane", false)));
    assertThat(claim("lane")).isEmpty();
    lanes.assign(consumer, List.of(new Assignment("a", 1, "lane", true)));
    lanes.assign(consumer, List.of(new Assignment("a", 1, "other", false)));

    for (int number = 1; number <= 3; number++) {
      List<Claim> claims = claim("lane");
      assertThat(claims).hasSize(1);
      assertThat(claims.get(0).hiddenAttempt()).isEqualTo(number == 1);
      assertThat(lanes.events(consumer, claims).get("a"))
          .extracting(StoredEvent::sequenceNumber)
          .containsExactly((long) number, number + 1L);
      assertThat(lanes.finish(consumer, List.of(handled(claims.get(0), number < 3))))
          .hasSize(number < 3 ? 0 : 1);
    }
    assertThat(claim("lane")).isEmpty();
    assertThat(db.payloads(consumer, "a")).containsExactly("four");
  }

  @Test
  void claimedEventsAreFetchedAndDecodedOnceForAllConsumersExceptInARetry() throws Exception {
    RegisteredConsumer other = db.register(name + "-other", source, false);
    var unused = listenTwice();
    add("lane", "a", "b");
    db.fill(source.persistenceId("a"), 2, 2, 10);
    for (String key : List.of("a", "b")) {
      // Both consumers have read the event before, to find its lane.
      assertThat(db.pending(consumer, key)).isEqualTo(db.pending(other, key));
      lanes.assign(other, List.of(new Assignment(key, 1, "lane", false)));
    }
    List<Claim> claims = lanes.claim(other, List.of(all("lane")), TWO, MINUTE).get(0).claims();
    Claim retried = claims.get(keys(claims).indexOf("b"));
    assertThat(lanes.finish(other, List.of(failed(retried, 1, Duration.ZERO)))).isEmpty();
    clock.advance(Duration.ofSeconds(1));

    var first = lanes.events(consumer, claim("lane"));
    var second = lanes.events(other, claims.stream().filter(it -> !it.equals(retried)).toList());
    var retry =
        lanes.events(other, lanes.claim(other, List.of(all("lane")), TWO, MINUTE).get(0).claims());

    List<StoredEvent> shared = first.getOrDefault("a", List.of());
    assertThat(second.get("a")).hasSize(2).isEqualTo(shared);
    assertThat(shared.get(0).payload().get()).isSameAs(shared.get(0).payload().get());
    assertThat(retry.get("b")).hasSize(1).isNotEqualTo(first.get("b"));
  }

  @Test
  void largeEventsAreNotReadInABatch() throws Exception {
    add("lane", "small", "large");
    db.fill(source.persistenceId("large"), 2, 2, 20_000);
    assertThat(lanes.events(consumer, claim("lane"))).containsOnlyKeys("small");
  }

  @Test
  void keyIsClaimedInAPausedLaneAndReturnsToItsPlace() throws Exception {
    add("lane", "a");
    clock.advance(Duration.ofSeconds(10));
    add("lane", "b");
    db.persist(source, "plain", "one");
    lanes.setPaused(consumer, "lane", true);

    List<Claim> claims = lanes.claimKeys(consumer, List.of("a", "plain", "missing"), MINUTE);
    assertThat(keys(claims)).containsExactly("a");
    assertThat(lanes.claimKeys(consumer, List.of("a"), MINUTE)).isEmpty();
    assertThat(claim("lane")).isEmpty();
    finish(new Released(claims.get(0)));
    lanes.setPaused(consumer, "lane", false);
    assertThat(keys(claim("lane"))).containsExactly("a", "b");
  }

  @Test
  void scanPassesOverKeysInLanes() throws Exception {
    add("lane", "waiting", "canceled");
    db.persist(source, "canceled", "one");
    for (int i = 0; i < 20; i++) {
      db.fill(source.persistenceId("plain" + i), 1, 1, 1);
    }
    assertThat(scan(false)).hasSize(20).allMatch(key -> key.startsWith("plain"));
    assertThat(scan(true)).hasSize(21).contains("canceled");
    assertThat(first("waiting").lane()).contains("lane");
  }

  @Test
  void skipAndRedeliveryTakeAKeyOutOfItsLane() throws Exception {
    db.persist(source, "a", "one", "two", "three");
    lanes.assign(consumer, List.of(new Assignment("a", 1, "lane", false)));
    Claim skipped = claim("lane").get(0);
    assertThat(store.skip(consumer, "a", 1)).isEqualTo(1);
    finish(failed(skipped, 1, MINUTE));
    assertThat(first("a")).matches(it -> it.lane().isEmpty() && it.failure().isEmpty());

    lanes.assign(consumer, List.of(new Assignment("a", 2, "lane", false)));
    assertThat(store.redeliver(consumer, "a", 1)).isEqualTo(1);
    assertThat(claim("lane")).isEmpty();
    lanes.assign(consumer, List.of(new Assignment("a", 1, "lane", false)));
    assertThat(claim("lane")).singleElement().matches(Claim::hiddenAttempt);
  }

  @Test
  void lanesSurviveRepartitioningAndEndWithTheirConsumer() throws Exception {
    for (String lane : List.of("a", "b", "c", "d")) {
      add(lane, lane + "1", lane + "2", lane + "3");
    }
    assertThat(claim("a")).hasSize(2);
    lanes.setPaused(consumer, "d", true);
    RegisteredConsumer moved =
        db.register(
            consumer.name(), new EventSource(source.service(), source.idPrefix(), 13), false);

    assertThat(readyLanes(moved)).containsExactlyInAnyOrder("a", "b", "c");
    assertThat(lanes.claim(moved, List.of(all("a"), all("b"), all("c")), TWO, MINUTE))
        .extracting(grant -> grant.claims().size())
        .containsExactly(0, 2, 2);

    assertThat(store.retire(consumer.name())).isTrue();
    await().pollDelay(Duration.ZERO).until(() -> !store.cleanUp());
    assertThat(lanes.list(moved, "", 9)).isEmpty();
  }

  @Test
  void stateOfARateIsDeletedAfterItHasExpired() throws Exception {
    LaneLimits hourly = TWO.withRate(new Rate(1, Duration.ofHours(1), 1));
    add("idle", "a");
    assertThat(lanes.claim(consumer, List.of(all("idle")), hourly, MINUTE).get(0).claims())
        .hasSize(1);
    clock.advance(Duration.ofHours(2));
    String[] keys = IntStream.range(0, 250).mapToObj(i -> "k" + i).toArray(String[]::new);
    add(key -> key, keys);
    List<Request> requests = Arrays.stream(keys).map(LaneStoreContract::all).toList();
    for (int round = 0; round < 2; round++) {
      clock.advance(Duration.ofHours(2));
      assertThat(lanes.claim(consumer, requests, hourly, MINUTE))
          .allMatch(it -> it.claims().size() == 1);
    }
    assertThat(lanes.snapshot(consumer, "idle").permittedAt()).isEqualTo(Instant.EPOCH);
    assertThat(lanes.snapshot(consumer, "k0").permittedAt()).isAfter(clock.instant());
  }

  @Test
  void concurrentClaimersNeverExceedALimit() throws Exception {
    int jobs = 90;
    add(
        key -> "lane" + key.hashCode() % 3,
        IntStream.range(0, jobs).mapToObj(i -> "k" + i).toArray(String[]::new));
    Map<String, AtomicInteger> running = new ConcurrentHashMap<>();
    AtomicBoolean stopped = new AtomicBoolean();
    Queue<String> done = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<?>> claimers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      List<Request> requests = new ArrayList<>(List.of(all("lane0"), all("lane1"), all("lane2")));
      Collections.rotate(requests, i);
      Runnable claimer =
          () -> {
            while (done.size() < jobs && !stopped.get()) {
              List<Outcome> outcomes = new ArrayList<>();
              for (Grant grant : lanes.claim(consumer, requests, TWO, MINUTE)) {
                AtomicInteger count =
                    running.computeIfAbsent(grant.lane(), lane -> new AtomicInteger());
                assertThat(count.addAndGet(grant.claims().size())).isLessThanOrEqualTo(2);
                for (Claim claim : grant.claims()) {
                  outcomes.add(
                      claim.pending().failure().isEmpty()
                          ? failed(claim, 2, MINUTE)
                          : handled(claim, true));
                }
              }
              var unusedCount = store.retryAll(consumer);
              for (Outcome outcome : outcomes) {
                requireNonNull(running.get(outcome.claim().lane())).decrementAndGet();
              }
              var unusedKeys = lanes.finish(consumer, outcomes);
              outcomes.stream()
                  .filter(Handled.class::isInstance)
                  .forEach(it -> done.add(it.claim().pending().key()));
            }
          };
      claimers.add(
          CompletableFuture.runAsync(claimer, task -> new Thread(task).start())
              .orTimeout(120, SECONDS)
              .whenComplete((result, failure) -> stopped.set(true)));
    }
    CompletableFuture.allOf(claimers.toArray(CompletableFuture<?>[]::new)).join();
    assertThat(done).hasSize(jobs).doesNotHaveDuplicates();
    assertThat(db.keys(consumer)).isEmpty();
  }

  private void add(String lane, String... keys) throws SQLException {
    add(key -> lane, keys);
  }

  private void add(Function<String, String> lane, String... keys) throws SQLException {
    try (Connection connection = db.begin()) {
      for (String key : keys) {
        ConsumerFixture.insert(connection, source, key, 1);
      }
      connection.commit();
    }
    lanes.assign(
        consumer,
        Arrays.stream(keys).map(key -> new Assignment(key, 1, lane.apply(key), false)).toList());
  }

  private void limit(String lane, Rate rate) {
    lanes.setLimits(
        consumer, lane, Optional.of(LaneLimits.concurrency(9).withRate(rate)), current -> true);
  }

  private static Request all(String lane) {
    return new Request(lane, 9, 9, 0);
  }

  private Grant request(Request request) {
    return lanes.claim(consumer, List.of(request), TWO, MINUTE).get(0);
  }

  private List<Claim> claim(String lane) {
    return request(all(lane)).claims();
  }

  private void finish(Outcome outcome) {
    var unused = lanes.finish(consumer, List.of(outcome));
  }

  private Handled handled(Claim claim, boolean keepLane) {
    return new Handled(
        claim, db.pending(consumer, claim.pending().key()).get(0).position(), keepLane);
  }

  private Failed failed(Claim claim, int attempts, Duration delay) {
    Instant next = clock.instant().plus(delay);
    return new Failed(
        claim,
        new DeliveryFailure(claim.pending().first(), attempts, "boom", next, RetryState.UNKNOWN));
  }

  private PendingKey first(String key) {
    return requireNonNull(store.firstPending(consumer, List.of(key)).get(key));
  }

  private static List<String> keys(List<Claim> claims) {
    return claims.stream().map(claim -> claim.pending().key()).toList();
  }

  private List<String> readyLanes(RegisteredConsumer of) {
    LanePage page = lanes.readyLanes(of, LaneScans.everywhere(of, ""), clock.instant());
    assertThat(page.rest()).isEmpty();
    return page.lanes();
  }

  private List<String> scan(boolean withLaterEvents) {
    List<String> keys = new ArrayList<>();
    for (int partition = 0; partition < source.partitions(); partition++) {
      for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
        KeyPage page = lanes.scan(consumer, partition, after.get(), 2, withLaterEvents);
        page.keys().forEach(pending -> keys.add(pending.key()));
        after = page.next();
      }
    }
    return keys;
  }
}
