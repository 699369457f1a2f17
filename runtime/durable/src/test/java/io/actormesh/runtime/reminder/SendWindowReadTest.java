package io.actormesh.runtime.reminder;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.reminder.SendWindow.Lane;
import org.junit.jupiter.api.Test;

/** Tests a delivery that completes while the due reminders are being read. */
class SendWindowReadTest {

  @Test
  void resultOfAQueryFromBeforeADiscardIsNotSent() {
    SendWindow window = new SendWindow();
    window.beginRead();
    window.discardAll();
    assertThat(window.tryAcquire(Lane.MAIN, "ann", "report")).isFalse();

    window.beginRead();
    assertThat(window.tryAcquire(Lane.MAIN, "ann", "report")).isTrue();
  }

  @Test
  void reminderThatCompletesDuringQueryIsSentAgainOnlyIfLaterQueryReturnsIt() {
    SendWindow window = new SendWindow();
    assertThat(window.tryAcquire(Lane.MAIN, "ann", "report")).isTrue();

    window.beginRead();
    window.release("ann", "report");
    assertThat(window.tryAcquire(Lane.MAIN, "ann", "report")).isFalse();

    window.beginRead();
    assertThat(window.tryAcquire(Lane.MAIN, "ann", "report")).isTrue();
  }

  @Test
  void expressLaneCatchesUpOncePerTickAndOnlyWhileItIsEmpty() {
    SendWindow slots = new SendWindow();
    slots.tick();
    assertThat(slots.tryCatchUp()).isTrue();
    assertThat(slots.tryCatchUp()).isFalse();

    assertThat(slots.tryAcquire(SendWindow.Lane.EXPRESS, "hanging", "due")).isTrue();
    slots.tick();

    assertThat(slots.tryCatchUp()).isFalse();
  }
}
