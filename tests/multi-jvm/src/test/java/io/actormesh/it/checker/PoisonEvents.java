package io.actormesh.it.checker;

import static io.actormesh.it.checker.CheckerNode.AUDIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.checker.Workload.TrackedWrite;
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

  private final Run run;

  private PoisonEvents(Run run) {
    this.run = run;
  }

  /** Injects the fault, and returns the evidence that it occurred. */
  static String inject(Run run) throws Exception {
    return new PoisonEvents(run).inject();
  }

  private String inject() throws Exception {
    Poisoned retried = poison("retried");
    Poisoned skipped = poison("skipped");
    run.awaitProgress();
    for (Poisoned each : List.of(retried, skipped)) {
      run.awaitCondition("a repeated failure of " + each, () -> attempts(each) >= 2);
      awaitReceived(CheckerNode.LEDGER_FEED, each, each.before(), each.poison(), each.after());
      assertThat(run.log().received(AUDIT, each.account())).containsExactly(each.before());
    }

    // The first retry precedes the repair, because a regular attempt could otherwise succeed first.
    int attempts = attempts(retried);
    String retry = "/retry?key=" + retried.account();
    assertThat(post(retry).path("retriedKeys").asInt()).isOne();
    run.awaitCondition("the requested attempt", () -> attempts(retried) > attempts);
    run.log().removePoison(AUDIT, retried.poison());
    post(retry);
    awaitReceived(AUDIT, retried, retried.before(), retried.poison(), retried.after());

    run.allowOmission(AUDIT, Set.of(skipped.poison()));
    post("/skip?sequenceNumber=2&key=" + skipped.account());
    awaitReceived(AUDIT, skipped, skipped.before(), skipped.after());
    return "two keys of one consumer waited while all others advanced; one event was retried after"
        + " %d failures, and one was skipped".formatted(attempts);
  }

  private Poisoned poison(String prefix) throws IOException, InterruptedException {
    String account = prefix + run.workload().writeIds().size();
    TrackedWrite before = run.workload().write(account);
    TrackedWrite poison = run.workload().prepare(account);
    run.log().poison(AUDIT, poison.id);
    poison.sendUntilAcknowledged();
    return new Poisoned(account, before.id, poison.id, run.workload().write(account).id);
  }

  /** Returns the number of failed attempts that the admin API reports for the poison event. */
  private int attempts(Poisoned poisoned) throws IOException, InterruptedException {
    Response response = run.client().consumers("GET", "/" + AUDIT);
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
    Response response = run.client().consumers("POST", "/" + AUDIT + action);
    assertThat(response.ok()).as("%s: %s", action, response).isTrue();
    return response.json();
  }

  private void awaitReceived(String handler, Poisoned poisoned, String... writes) {
    run.awaitCondition(
        handler + " receives " + List.of(writes),
        () -> run.log().received(handler, poisoned.account()).equals(List.of(writes)));
  }
}
