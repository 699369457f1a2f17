package io.actormesh.runtime.ingress.request;

import static java.nio.charset.StandardCharsets.UTF_8;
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

    receive(body, "\"abcdefghijklmnopq\",".repeat(MAX_BODY / 20));

    assertThat(used()).isEqualTo(reserved).isGreaterThan(3L * MAX_BODY);
  }

  @Test
  void tinyJsonValuesAreChargedAsTheyArrive() {
    receive(start(MAX_BODY, true), "1,".repeat(MAX_BODY / 2));

    assertThat(used()).isGreaterThan(20L * MAX_BODY);
  }

  @Test
  void smallArraysAreChargedAsTheHashSetsThatTheyCanBecome() {
    receive(start(MAX_BODY, true), "[1],".repeat(MAX_BODY / 4));

    assertThat(used()).isGreaterThan(200L * MAX_BODY / 4);
  }

  @Test
  void punctuationInStringsIsNotChargedAsValues() {
    RetainedBody body = start(MAX_BODY, true);
    long reserved = used();

    receive(body, "\"\\");
    receive(body, "\"" + "[".repeat(MAX_BODY / 2));

    assertThat(used()).isEqualTo(reserved);
  }

  @Test
  void estimateOfValuesDoesNotDependOnTheChunks() {
    Random random = new Random(1);
    byte[] alphabet = "\"\"\\,,{[]}:a;¢Û\0".getBytes(UTF_8);
    for (int round = 0; round < 2_000; round++) {
      byte[] json = new byte[random.nextInt(80)];
      var bytewise = new JsonValueSize();
      long expected = 0;
      for (int i = 0; i < json.length; i++) {
        json[i] = alphabet[random.nextInt(alphabet.length)];
        expected = bytewise.add(new byte[] {json[i]});
      }

      assertThat(new JsonValueSize().add(json)).isEqualTo(expected);
    }
  }

  @Test
  void oneBodyAtATimeExceedsTheBudgetWhileTheOthersWait() {
    String dense = "[[],".repeat(MAX_BODY / 4);
    RetainedBody first = start(MAX_BODY, true);
    RetainedBody second = start(newReservation(), MAX_BODY, true);

    assertThat(receive(first, dense)).isTrue();
    assertThat(receive(second, dense)).isFalse();
    assertThatThrownBy(() -> start(newReservation(), RetainedBody.UNKNOWN_LENGTH, false))
        .hasMessageContaining("memory budget");

    reservation.close();
    assertThat(second.tryCharge()).isTrue();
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
    return start(reservation, declaredBytes, json);
  }

  private static RetainedBody start(BodyReservation reservation, long declaredBytes, boolean json) {
    var body = new RetainedBody(reservation, MAX_BODY, declaredBytes, json, 0);
    body.reserve();
    return body;
  }

  private static boolean receive(RetainedBody body, String chunk) {
    body.onChunk(ByteString.fromString(chunk));
    return body.tryCharge();
  }

  private BodyReservation newReservation() {
    var names = new PropagatedNames(Set.of(), Set.of(), "");
    RequestHead head = RequestHead.read(HttpRequest.POST("/"), new Random(1), names);
    return new BodyReservation(budget, head, Claimant.of("service", "", new Object()));
  }

  private long used() {
    return budget.usage().used();
  }
}
