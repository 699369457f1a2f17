package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.stream.ElementPublisher;
import io.actormesh.runtime.stream.ElementPublisher.Encoding;
import io.actormesh.runtime.stream.LocalProducer;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Sends streamed replies. There is one instance for each combination of operation and codec. This
 * class is thread-safe.
 */
public final class StreamReplies {

  private final String operation;
  private final Class<?> elementType;
  private final OperationCodec<?> codec;
  private final UnaryOperator<Source<Object, NotUsed>> localElements;

  StreamReplies(
      Operation<?> operation,
      Shape element,
      OperationCodec<?> codec,
      @Nullable LocalRoundTrips<?> roundTrips) {
    this.operation = operation.name();
    this.elementType = element.rawType();
    this.codec = codec;
    this.localElements =
        roundTrips != null ? roundTrips::replyStream : LocalCopies.ofStream(Optional.of(element));
  }

  /** Completes the call with the source as its reply stream, and returns that stream. */
  HostedStream send(
      InboundCall call,
      Source<Object, NotUsed> source,
      InstanceStreams streams,
      int maxBytes,
      LoadReport load) {
    HostedStream stream = streams.openReplyStream(operation);
    stream.setSource(source);
    if (call.local()) {
      LocalProducer produced =
          new LocalProducer(localElements.apply(source), stream.lifecycle(), elementType);
      stream.startSubscribeTimeout();
      if (!call.replyLocal(produced, false, load)) {
        stream.onCallFailed();
      }
    } else {
      Encoding encoding = new Encoding(codec.replyElements(), call.allocator(), maxBytes);
      ElementPublisher elements =
          new ElementPublisher(source, stream.lifecycle(), streams.runner(), encoding);
      var unused = call.replyStream(elements, load);
    }
    return stream;
  }

  /**
   * Discards the source in a late or duplicate reply, which will never be consumed. Does nothing if
   * the reply is not a stream.
   */
  public static void discard(Object reply, InstanceStreams streams) {
    if (reply instanceof Source<?, ?> source) {
      @SuppressWarnings("unchecked") // The source is only discarded, so its types do not matter.
      Source<?, NotUsed> unread = (Source<?, NotUsed>) source;
      streams.runner().discard(unread);
    } else if (reply instanceof StatusReply<?> status && status.isSuccess()) {
      discard(status.getValue(), streams);
    }
  }
}
