package io.actormesh.it.workloads;

import static io.actormesh.it.workloads.EventServices.AUDIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.checker.Client;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.workloads.Writes.TrackedWrite;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Two events for which one consumer's handler fails. An operator retries the first after the
 * handler has been repaired, and skips the second.
 */
final class PoisonEvents {

  /** The write IDs of an account whose second event is a poison event. */
  private record Poisoned(String account, String before, String poison, String after) {}

  private final EventWorkload events;
  private final Client client;

  PoisonEvents(EventWorkload events, Client client) {
    this.events = events;
    this.client = client;
  }

  void inject() throws Exception {
    Poisoned retried = poison("retried");
    Poisoned skipped = poison("skipped");
    events.awaitProgress();
    for (Poisoned each : List.of(retried, skipped)) {
      events.await("a repeated failure of " + each, () -> attempts(each) >= 2);
      awaitReceived(EventServices.LEDGER_FEED, each, each.before(), each.poison(), each.after());
      assertThat(events.log.received(AUDIT, each.account())).containsExactly(each.before());
    }

    // The first retry precedes the repair, because a regular attempt could otherwise succeed first.
    int attempts = attempts(retried);
    String retry = "/retry?key=" + retried.account();
    assertThat(post(retry).path("retriedKeys").asInt()).isOne();
    events.await("the requested attempt", () -> attempts(retried) > attempts);
    events.log.removePoison(AUDIT, retried.poison());
    post(retry);
    awaitReceived(AUDIT, retried, retried.before(), retried.poison(), retried.after());

    events.allowOmission(AUDIT, Set.of(skipped.poison()));
    post("/skip?sequenceNumber=2&key=" + skipped.account());
    awaitReceived(AUDIT, skipped, skipped.before(), skipped.after());
  }

  private Poisoned poison(String prefix) throws IOException, InterruptedException {
    String account = prefix + events.writes.ids().size();
    TrackedWrite before = events.writes.write(account);
    TrackedWrite poison = events.writes.prepare(account);
    events.log.poison(AUDIT, poison.id);
    poison.sendUntilAcknowledged();
    return new Poisoned(account, before.id, poison.id, events.writes.write(account).id);
  }

  /** Returns the number of failed attempts that the admin API reports for the poison event. */
  private int attempts(Poisoned poisoned) throws IOException, InterruptedException {
    Response response = client.consumers("GET", "/" + AUDIT);
    if (response.ok()) {
      for (JsonNode failure : response.json().path("failures")) {
        if (failure.path("key").asText().equals(poisoned.account())) {
          assertThat(failure.path("error").asText()).contains(poisoned.poison());
          return failure.path("attempts").asInt();
        }
      }
    }
    return 0;
  }

  private JsonNode post(String action) throws IOException, InterruptedException {
    Response response = client.consumers("POST", "/" + AUDIT + action);
    assertThat(response.ok()).as("%s: %s", action, response).isTrue();
    return response.json();
  }

  private void awaitReceived(String handler, Poisoned poisoned, String... writes) {
    events.await(
        handler + " receives " + List.of(writes),
        () -> events.log.received(handler, poisoned.account()).equals(List.of(writes)));
  }
}
