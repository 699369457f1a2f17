package io.actormesh.runtime.ingress.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.throttle.share.Claimant;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class RetainedBodyTest {

  private static final int MAX_BODY = 100_000;

  private final MemoryBudget budget = new MemoryBudget("bodies", 10_000_000, () -> 0, holder -> {});
  private final BodyReservation reservation = newReservation();

  @Test
  void declaredBodyNeedsNoFurtherMemoryWhenItArrives() {
    RetainedBody body = start(MAX_BODY, true);
    long reserved = used();

    body.onChunk(ByteString.fromString("\"abcdefghijklmnopq\",".repeat(MAX_BODY / 20)));

    assertThat(used()).isEqualTo(reserved).isGreaterThan(3L * MAX_BODY);
  }

  @Test
  void tinyJsonValuesAreChargedAsTheyArrive() {
    start(MAX_BODY, true).onChunk(ByteString.fromString("1,".repeat(MAX_BODY / 2)));

    assertThat(used()).isGreaterThan(20L * MAX_BODY);
  }

  @Test
  void smallArraysAreChargedAsTheHashSetsThatTheyCanBecome() {
    start(MAX_BODY, true).onChunk(ByteString.fromString("[1],".repeat(MAX_BODY / 4)));

    assertThat(used()).isGreaterThan(200L * MAX_BODY / 4);
  }

  @Test
  void bodiesOfUnknownLengthStopAtTheBudget() {
    ByteString chunk = ByteString.fromString("x".repeat(MAX_BODY));

    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 34; i++) {
                new RetainedBody(newReservation(), MAX_BODY, 0, false, 0).onChunk(chunk);
              }
            })
        .hasMessageContaining("memory budget");
  }

  @Test
  void bodyStaysChargedAfterTheResponseWhileCodeHoldsIt() {
    Runnable release = start(MAX_BODY, false).hold();

    reservation.close();
    assertThat(used()).isGreaterThan(MAX_BODY);

    release.run();
    assertThat(used()).isZero();
  }

  private RetainedBody start(long declaredBytes, boolean json) {
    var body = new RetainedBody(reservation, MAX_BODY, declaredBytes, json, 0);
    body.charge();
    return body;
  }

  private BodyReservation newReservation() {
    var names = new PropagatedNames(Set.of(), Set.of(), "");
    RequestHead head = RequestHead.read(HttpRequest.POST("/"), new Random(1), names);
    return new BodyReservation(budget, head, Claimant.of("service", "", null));
  }

  private long used() {
    return budget.usage().used();
  }
}
