package io.actormesh.durable.sagas;

import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.FaultKind;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.SeededFaults;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link StepContract} on PostgreSQL, and adds the tests of steps whose logic is the same on
 * all databases.
 */
@Tag("full")
class PostgresStepTest extends StepContract {

  private @Nullable PostgresDatabase database;

  @Override
  String databaseSettings() throws Exception {
    database = PostgresDatabase.create();
    return database.settings();
  }

  @Override
  void stopDatabase() {
    requireNonNull(database).close();
  }

  @ParameterizedTest
  @CsvSource({
    "500-201, SUCCEEDED, 2",
    "402-200, REJECTED, 1",
    "429, NOT_STARTED, 3",
    "429-500-429, UNKNOWN, 3"
  })
  void outcomeOfAnExternalStepIsFinal(String script, StepOutcome expected, int attempts) {
    deliver(
        clients -> StepOutcome.of(post(clients.external("partner").step("pay", THRICE), script)));
    assertThat(results).containsExactly(expected, expected);
    assertThat(calls).hasSize(attempts);
  }

  @Test
  void rejectionThatFailsTheHandlerIsEvaluatedAgain() {
    deliver(clients -> reserve(clients.client(DESK).step("car"), "reject-ok"));
    assertThat(results).containsExactly("b-2", "b-2");
  }

  @Test
  void oneNameServesSeveralEntities() {
    deliver(
        clients ->
            reserve(clients.client(ROOMS).step("room"), "a")
                .thenCompose(first -> reserve(clients.client(ROOMS).step("room"), "b")));
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void secondMessageWithTheSameNameParksTheKey() {
    deliver(
        clients ->
            reserve(clients.client(DESK).step("car"), "a")
                .thenCompose(first -> reserve(clients.client(DESK).step("car"), "b")));
    assertThat(calls).containsExactly("a");
    assertThat(get(mesh.node(0).consumers().parked("steps", 1)).toString())
        .contains("'car' was already used");
  }

  @Test
  void stepThatNeverStartedIsAbandonedAtItsDeadline() {
    mesh.stub(DESK, desk());
    StepLimit limit = StepLimit.until(mesh.clock().instant().plus(Duration.ofHours(1)));
    deliver(clients -> StepOutcome.of(reserve(clients.client(DESK).step("car", limit), "fail")));
    mesh.advanceThroughOutage(Duration.ofMinutes(55));
    assertThat(results).isEmpty();
    mesh.advanceThroughOutage(Duration.ofMinutes(10));
    assertThat(results).containsExactly(StepOutcome.NOT_STARTED, StepOutcome.NOT_STARTED);
  }

  @Test
  void limitThatIsAddedDuringAnOutageDoesNotClaimThatNothingStarted() {
    deliver(
        clients ->
            calls.isEmpty()
                ? reserve(clients.client(DESK).step("car"), "fail")
                : StepOutcome.of(
                    reserve(
                        clients.client(DESK).step("car", StepLimit.until(Instant.EPOCH)), "fail")));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
  }

  @Test
  void lateReplyToAnEarlierDeliveryDoesNotChangeTheOutcome() {
    var probe = mesh.stub(DESK);
    List<CompletionStage<String>> attempts = new CopyOnWriteArrayList<>();
    CompletableFuture<Done> crash = new CompletableFuture<>();
    submit(
        clients -> {
          var call =
              reserve(
                  clients
                      .client(DESK)
                      .withDeadline(Duration.ofSeconds(30))
                      .step("car", StepLimit.attempts(1)),
                  "car");
          attempts.add(call);
          return attempts.size() == 1 ? crash : StepOutcome.of(call);
        });
    Reserve first = probe.expectMessageClass(Reserve.class, Duration.ofSeconds(30));
    crash.completeExceptionally(
        new IllegalStateException("The delivery ends while its call is in flight"));
    mesh.awaitConsumers();
    first.replyTo().tell(StatusReply.success("late"));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
    assertThat(Stages.failure(attempts.get(0)).code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
  }

  @Test
  void limitAlsoCountsTheRepeatsOfAnIdempotentRequest() {
    deliver(
        clients ->
            StepOutcome.of(
                clients
                    .external("partner")
                    .step("pay", StepLimit.attempts(1))
                    .send("/drop", request -> request.PUT(HttpRequest.BodyPublishers.noBody()))));
    assertThat(results).containsExactly(StepOutcome.UNKNOWN, StepOutcome.UNKNOWN);
    assertThat(calls).hasSize(1);
  }

  @Test
  void rejectionOfALimitedStepIsFinalEvenIfItFailsTheHandler() {
    deliver(clients -> reserve(clients.client(DESK).step("car", THRICE), "reject-ok"));
    assertThat(calls).hasSize(1);
  }

  @Test
  void combinedCallsHaveNoOutcome() {
    var call = reserve(mesh.client(DESK).step("car", THRICE), "car");
    assertThat(Stages.cause(StepOutcome.of(call.thenCompose(car -> call))))
        .hasMessageContaining("the future of one call");
  }

  @Test
  void limitOutsideADeliveryIsRefused() {
    assertThat(Stages.failure(reserve(mesh.client(DESK).step("car", THRICE), "car")))
        .hasMessageContaining("not part of a delivery");
    assertThat(calls).isEmpty();
  }

  @Test
  void transfersKeepTheTotalThroughOutages() {
    duringOutages(
        i ->
            mesh.client(Funds.CONTRACT)
                .<Done>ask(r -> new Funds.Send("from" + i, i == 0 ? "frozen" : "to" + i, 100, r)));
    assertThat(total("from") + total("to")).isEqualTo(5000);
    assertThat(total("from"))
        .as("the refunds, of which one follows a rejection")
        .isGreaterThan(100);
  }

  @Test
  void outagesExposeTheSagaThatTimesOutWithAReminder() {
    duringOutages(
        i ->
            mesh.client(Booking.CONTRACT)
                .<Booking.Stage>ask(r -> new Booking.Place("from" + i, "to" + i, 100, r)));
    assertThat(total("from") + total("to") - 25 * 100).isGreaterThan(5000);
  }

  private void duringOutages(IntFunction<CompletionStage<?>> transfer) {
    SeededFaults faults =
        mesh.injectFaults(
            FaultPlan.seeded(2)
                .withKinds(FaultKind.REPEATED_EVENT)
                .withOutages(Duration.ofMinutes(20)));
    try (faults) {
      IntStream.range(0, 25).mapToObj(transfer).forEach(Stages::get);
      mesh.advance(Duration.ofHours(1));

      mesh.awaitConsumers();
    }
  }

  private long total(String prefix) {
    return IntStream.range(0, 25)
        .mapToLong(
            i -> get(mesh.client(Funds.CONTRACT).<Long>ask(r -> new Funds.Balance(prefix + i, r))))
        .sum();
  }
}
