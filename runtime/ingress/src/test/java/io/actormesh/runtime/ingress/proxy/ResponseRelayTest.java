package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Subscriber;

/** Tests how a streamed response is checked against its declared length. */
class ResponseRelayTest {

  @ParameterizedTest
  @CsvSource({"-1, end", "4, end", "5, mismatch", "3, mismatch"})
  void bodyMustHaveItsDeclaredLength(long declared, String outcome) {
    Events events = new Events();
    ResponseRelay relay =
        new ResponseRelay(ImmediateEventExecutor.INSTANCE, new IdleStream(), declared, events);

    relay.onNext(ByteString.fromString("ab"));
    relay.onNext(ByteString.fromString("cd"));
    relay.onComplete();

    assertThat(events.received).startsWith(outcome);
  }

  private static final class IdleStream implements ResponseStream {

    @Override
    public void subscribe(Subscriber<? super ByteString> subscriber) {}

    @Override
    public HttpHeaders trailers() {
      return EmptyHttpHeaders.INSTANCE;
    }

    @Override
    public void cancel() {}

    @Override
    public void whenEnded(Consumer<@Nullable UpstreamFailure> listener) {}
  }

  private static final class Events implements ResponseRelay.Listener {

    final List<String> received = new ArrayList<>();

    @Override
    public void onResponseChunk(int bytes) {}

    @Override
    public void onResponseEnd(HttpHeaders trailers) {
      received.add("end");
    }

    @Override
    public void onResponseFailure(Throwable cause) {
      received.add("failure");
    }

    @Override
    public void onLengthMismatch() {
      received.add("mismatch");
    }

    @Override
    public void onClientGone() {}
  }
}
