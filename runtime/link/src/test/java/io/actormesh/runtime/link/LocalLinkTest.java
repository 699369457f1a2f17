package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Ticker;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalLinkTest {

  private final TestInboundHandler handler = new TestInboundHandler();
  private final LocalLink link = new LocalLink(handler, Ticker.system());

  @Test
  void passesMessageObjectOnCallerThread() {
    List<Thread> threads = new ArrayList<>();
    handler.setBehavior(
        call -> {
          threads.add(Thread.currentThread());
          assertThat(call.local()).isTrue();
          assertThat(call.replyLocal(call.localMessage(), false, LoadReport.NONE)).isTrue();
        });
    assertThat(send(localCall("hello")).outcomes()).containsExactly("reply hello");
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  void onlyFirstCompletionTakesEffect() {
    handler.setBehavior(
        call -> {
          assertThat(call.accept(LoadReport.NONE)).isTrue();
          assertThat(call.replyLocal("late", false, LoadReport.NONE)).isFalse();
        });
    assertThat(send(localCall("x")).outcomes()).containsExactly("accepted");
  }

  @Test
  void completionCarriesHandlerTimes() {
    handler.setBehavior(
        call -> {
          call.recordTimes(12_345, Long.MAX_VALUE);
          TestInboundHandler.echo(call);
        });
    TestCall call = send(localCall("x"));
    assertThat(call.queuedMicros()).isEqualTo(12);
    assertThat(call.servedMicros()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void recallNotifiesHandler() {
    handler.setBehavior(
        call ->
            call.onRecall(
                () ->
                    assertThat(
                            call.refuse(
                                Refusal.of(RefusalReason.RECALLED, "recalled by test"),
                                LoadReport.NONE))
                        .isTrue()));
    TestCall call = send(localCall("x"));
    link.recall(call);
    assertThat(call.outcomes()).containsExactly("refused RECALLED");
  }

  @Test
  void handlerExceptionFailsCall() {
    handler.setBehavior(
        call -> {
          throw new IllegalStateException("handler failure");
        });
    assertThat(send(localCall("x")).outcomes()).containsExactly("refused INTERNAL");
  }

  @Test
  void closedLinkRejectsCalls() {
    link.close();
    assertThat(link.state()).isEqualTo(LinkState.CLOSED);
    assertThat(send(localCall("x")).outcomes()).containsExactly("CLOSED not started");
  }

  @Test
  void releasesPayloadOfCallThatWasEncodedForRemoteEndpoint() {
    link.close();
    TestCall call = TestCall.echo("x");

    assertThat(send(call).takePayload()).isNull();
  }

  private TestCall send(TestCall call) {
    link.send(call);
    return call;
  }

  private static TestCall localCall(String text) {
    TestCall call = TestCall.echo(text);
    ByteBuf payload = call.takePayload();
    if (payload != null) {
      payload.release();
    }
    return call;
  }
}
