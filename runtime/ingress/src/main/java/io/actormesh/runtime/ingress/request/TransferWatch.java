package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.connection.FlowStage;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/** Registers a body as a transfer while it runs, so that a drain can count and abort it. */
final class TransferWatch extends FlowStage<ByteString, ByteString> {

  private final Map<Runnable, Object> transfers;
  private final Object client;
  private final Supplier<Throwable> failure;

  /**
   * Creates the stage for one body.
   *
   * @param transfers the clients of the running bodies, by the action that aborts the body
   * @param failure creates the exception with which an aborted body fails
   */
  TransferWatch(Map<Runnable, Object> transfers, Object client, Supplier<Throwable> failure) {
    this.transfers = transfers;
    this.client = client;
    this.failure = failure;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {

    private final AsyncCallback<Throwable> onAbort = createAsyncCallback(this::failStage);
    private final Runnable abortAction = this::abort;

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
              push(out, grab(in));
            }
          });
    }

    private void abort() {
      onAbort.invoke(failure.get());
    }

    @Override
    public void preStart() {
      transfers.put(abortAction, client);
    }

    @Override
    public void postStop() {
      transfers.remove(abortAction);
    }
  }
}
