package io.actormesh.runtime.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferBudget;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.junit.jupiter.api.Test;

class BodyReaderTest {

  private static final int HALF = 8_192;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final BufferBudget budget = new BufferBudget("buffers", 1 << 20, () -> 0);
  private final BufferAccount account = budget.open(() -> {});
  private final BodyReader body =
      new BodyReader(channel.eventLoop(), new AutoReadInput(channel, account));
  private int dispatches;

  @Test
  void bodyThatFollowsItsHeadersIsChargedAndBecomesStrict() {
    assertThat(awaits(2 * HALF)).isTrue();
    receiveHalf();
    assertThat(awaits(2 * HALF)).isTrue();
    assertThat(budget.usage().used()).isEqualTo(HALF);
    receiveHalf();
    body.end();

    assertThat(body.entity(ContentTypes.APPLICATION_JSON, 2 * HALF).isStrict()).isTrue();
    assertWaitHasEnded();
  }

  @Test
  void requestIsDispatchedOnceIfItsBodyIsLate() {
    assertThat(awaits(2 * HALF)).isTrue();
    assertThat(awaits(2 * HALF)).isTrue();
    pass10Milliseconds();

    assertThat(dispatches).isOne();
  }

  @Test
  void disconnectEndsTheWait() {
    receiveHalf();
    assertThat(awaits(2 * HALF)).isTrue();
    body.truncate();

    assertWaitHasEnded();
  }

  @Test
  void requestDoesNotWaitForALongBodyOrWhileMemoryIsShort() {
    assertThat(awaits(-1)).isFalse();
    assertThat(awaits(256 * 1024 + 1)).isFalse();
    account.add(600_000);
    assertThat(awaits(HALF)).isFalse();
  }

  private boolean awaits(long length) {
    return body.awaitsRest(length, account, () -> dispatches++);
  }

  private void receiveHalf() {
    body.add(Unpooled.wrappedBuffer(new byte[HALF]));
  }

  private void pass10Milliseconds() {
    channel.advanceTimeBy(10, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  private void assertWaitHasEnded() {
    pass10Milliseconds();
    assertThat(dispatches).isZero();
    assertThat(budget.usage().used()).isZero();
  }
}
