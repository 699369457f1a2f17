package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HandlerSlotTest implements Handler {

  @Test
  void interruptNeverReachesALaterInvocation() throws InterruptedException {
    HandlerSlot slot = new HandlerSlot();
    Thread watchdog =
        new Thread(
            () -> {
              while (!Thread.currentThread().isInterrupted()) {
                HandlerSlot.Invocation current = slot.current();
                if (current != null && current.subject().equals("overdue")) {
                  slot.interrupt(current);
                }
              }
            });
    watchdog.start();
    int misdirected = 0;
    for (int i = 0; i < 200_000; i++) {
      slot.enter(this, "overdue");
      Thread.onSpinWait();
      slot.leave();
      slot.enter(this, "later");
      misdirected += Thread.interrupted() ? 1 : 0;
      slot.leave();
    }
    watchdog.interrupt();
    watchdog.join();

    assertThat(misdirected).isZero();
  }

  @Override
  public String service() {
    return "jobs";
  }

  @Override
  public @Nullable String key() {
    return null;
  }

  @Override
  public boolean isExclusive() {
    return false;
  }

  @Override
  public String operationOf(Object subject) {
    return "run";
  }

  @Override
  public long timeoutNanosOf(Object subject) {
    return 0;
  }
}
