package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.StreamGuard;
import io.actormesh.runtime.ingress.stream.OpenEndedBody;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage that ends an open-ended response of the application when its credentials expire or are
 * revoked. It must be materialized at most once.
 */
final class GuardedBody extends FlowStage<ByteString, ByteString> {

  private final RequestExchange exchange;
  private final StreamGuard guard;
  private final OpenEndedBody body;
  private final Duration retry;
  private final Consumer<StreamEnd> onAborted;

  GuardedBody(
      RequestExchange exchange,
      StreamGuard guard,
      OpenEndedBody body,
      Duration retry,
      Consumer<StreamEnd> onAborted) {
    this.exchange = exchange;
    this.guard = guard;
    this.body = body;
    this.retry = retry;
    this.onAborted = onAborted;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {

    private Runnable stopWatching = () -> {};

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              pull(in);
            }

            @Override
            public void onPush() {
              ByteString chunk = grab(in);
              body.onChunk(chunk);
              push(out, chunk);
            }
          });
    }

    @Override
    public void preStart() {
      AsyncCallback<OpenStream.Abort> onAbort = createAsyncCallback(this::abort);
      stopWatching = guard.watch(exchange, onAbort::invoke);
    }

    private void abort(OpenStream.Abort reason) {
      onAborted.accept(reason.end());
      ByteString last = body.lastChunk(reason.problem(), exchange.head.requestId(), retry);
      if (last == null) {
        failStage(new TruncatedResponseException());
      } else {
        cancel(in);
        emit(out, last, this::completeStage);
      }
    }

    @Override
    public void postStop() {
      stopWatching.run();
    }
  }
}
