package io.actormesh.runtime.events.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.SimulatedNode.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time that failing keys delay no others. A key's prefix is its group. */
class FailureGroupsTest {
  private static final ConsumerSettings CONSUMER = ConsumerSettings.builtIn("test", "blog", false);
  private static final ConsumerSettings WORKFLOW = CONSUMER.withSupersedableEvents();

  private final Map<String, Integer> attempts = new HashMap<>();

  /** The number of failures after which a key succeeds. */
  private final Map<String, Integer> failures = new HashMap<>();

  /** Returns a node with keys of the group "charge" that have the given outcome for ever. */
  private SimulatedNode node(ConsumerSettings settings, int keys, Outcome outcome) {
    SimulatedNode node = new SimulatedNode(1, settings, DeliveryLimits.DEFAULT, 100);
    node.groupOfKey = key -> key.substring(0, key.indexOf('/'));
    node.handler =
        event -> {
          int attempt = attempts.merge(event.key(), 1, Integer::sum);
          Integer limit = failures.get(event.key());
          return limit == null ? outcome : attempt > limit ? Outcome.SUCCEED : Outcome.FAIL;
        };
    node.runFor(1000);
    IntStream.range(0, keys).forEach(i -> node.commit("charge/" + i, 1, true));
    return node;
  }

  private void succeedsWithin(SimulatedNode node, String key, int failing, long millis) {
    failures.put(key, failing);
    node.commit(key, 1, true);
    node.runUntil(() -> node.handled(key) == 1, millis);
  }

  @ParameterizedTest
  @ValueSource(ints = {700, 3000})
  void firstRetryNeverWaitsBehindOldFailures(int keys) {
    SimulatedNode node = node(CONSUMER, keys, Outcome.FAIL);
    node.runFor(5000);

    succeedsWithin(node, "charge/new", 1, 200);
  }

  @Test
  void firstRetryNeverWaitsBehindRetriesThatHang() {
    SimulatedNode node = node(CONSUMER.withConcurrency(8), 50, Outcome.FAIL);
    node.runFor(5000);
    var failing = node.handler;
    node.handler = event -> failures.containsKey(event.key()) ? failing.apply(event) : Outcome.HANG;
    node.runFor(10_000);

    succeedsWithin(node, "charge/new", 1, 200);
  }

  @Test
  void newKeyGetsItsNextRetriesSoonAmongPermanentFailures() {
    SimulatedNode node = node(CONSUMER, 700, Outcome.FAIL);
    node.runFor(5000);

    succeedsWithin(node, "charge/new", 4, 4000);
  }

  @Test
  void outageOfOneGroupDoesNotSlowTheRetriesOfAnother() {
    SimulatedNode node = node(CONSUMER, 3000, Outcome.FAIL);
    node.runFor(5000);

    IntStream.range(0, 30).forEach(i -> failures.put("reserve/" + i, 4));
    IntStream.range(0, 30).forEach(i -> node.commit("reserve/" + i, 1, true));
    node.runUntil(() -> node.database.pendingKeyCount() == 3000, 1800);
  }

  @Test
  void recoveryOfOneKeyDoesNotEndTheBackoffOfOthers() {
    SimulatedNode node = node(CONSUMER, 100, Outcome.FAIL);
    node.runFor(600_000);
    succeedsWithin(node, "charge/late", 10, 200_000);

    long before = node.attempts;
    node.runFor(2000);
    assertThat(node.attempts - before).isLessThan(12);
  }

  @Test
  void outageCostsOneRetryPerKeyAndAFewPerSecond() {
    SimulatedNode node = node(CONSUMER, 1000, Outcome.FAIL);
    for (int i = 0; i < 20; i++) {
      succeedsWithin(node, "reserve/" + i, 2, 1000);
      succeedsWithin(node, "charge/ignored" + i, 0, 50);
      node.runFor(500);
    }

    assertThat(node.attempts).isBetween(2000L, 2000L + 20 * 4 + 5 * node.now() / 1000);
  }

  @Test
  void newEventEndsTheBackoffOfASupersedableOne() {
    SimulatedNode node = node(WORKFLOW, 300, Outcome.FAIL);
    node.runFor(30_000);

    failures.put("charge/7", 0);
    node.commit("charge/7", 1, true);
    node.runUntil(() -> node.handled("charge/7") == 2, 100);
  }

  @Test
  void hangingGroupUsesUpOnlyItsOwnSlots() {
    SimulatedNode node = node(WORKFLOW, 2000, Outcome.HANG);
    succeedsWithin(node, "reserve/first", 0, 1000);

    for (int i = 0; i < 8; i++) {
      node.runFor(5000);
      succeedsWithin(node, "reserve/" + i, 2, 600);
    }

    node.handler = event -> Outcome.SUCCEED;
    node.runUntil(() -> node.database.pendingKeyCount() == 0, 35_000);
  }
}
