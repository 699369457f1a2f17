package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import java.util.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Passes the chunks of a file to the response one at a time. A failure aborts the response, because
 * a file cannot contain an error message.
 */
final class FileBody extends FlowStage<Object, ByteString> {
  private final OpenStream stream;
  private final Function<Throwable, ProblemDetails> problems;
  private final StreamSettings settings;
  private final Ticker ticker;

  FileBody(
      OpenStream stream,
      Function<Throwable, ProblemDetails> problems,
      StreamSettings settings,
      Ticker ticker) {
    this.stream = stream;
    this.problems = problems;
    this.settings = settings;
    this.ticker = ticker;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new ReplyStageLogic<>(shape, stream, problems, settings, ticker) {
      @Override
      void onElement(Object element) {
        ByteString chunk = (ByteString) element;
        stream.recordElementsSent(1);
        if (chunk.isEmpty()) {
          pull(in);
          return;
        }
        stream.recordBytesSent(chunk.size());
        stallTimer.onWrite(chunk.size());
        push(out, chunk);
      }

      @Override
      void onDemand() {
        pull(in);
      }

      @Override
      void onCompleted() {
        completeStage();
      }

      @Override
      void onFailed(ProblemDetails problem) {
        failStage(abortCause());
      }

      @Override
      Throwable abortCause() {
        return new TruncatedResponseException();
      }
    };
  }
}
