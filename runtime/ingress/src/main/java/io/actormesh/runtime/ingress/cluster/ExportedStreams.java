package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.ElementPublisher;
import io.actormesh.runtime.stream.MeshSources;
import io.actormesh.runtime.stream.StreamFailures;
import io.actormesh.runtime.stream.StreamLifecycle;
import io.actormesh.runtime.stream.StreamObserver;
import io.actormesh.runtime.stream.StreamRunner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Arrays;
import java.util.concurrent.Flow;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Converts between the streams of an exported operation and their encoded elements.
 *
 * @param name the service and operation, for error messages
 * @param maxBytes the maximum size of an encoded reply element
 */
record ExportedStreams(
    String name, ElementCodec requestElements, ElementCodec replyElements, int maxBytes) {

  /** Returns the request stream. Its faults reach the service unchanged. */
  Source<Object, NotUsed> decode(Flow.Publisher<ByteBuf> elements, StreamObserver observer) {
    return MeshSources.remote(
        elements,
        requestElements,
        new StreamLifecycle("the request stream of " + name, observer),
        failure -> failure);
  }

  /** Returns the encoded elements of a reply stream. */
  @SuppressWarnings("unchecked") // The reply of a streaming operation is always a Source.
  Flow.Publisher<ByteBuf> encode(Object reply, StreamRunner runner, StreamObserver observer) {
    return new ElementPublisher(
        ((Source<Object, NotUsed>) reply).mapError(MeshFailure.class, ExportedStreams::toFault),
        new StreamLifecycle("the reply stream of " + name, observer),
        runner,
        new ElementPublisher.Encoding(replyElements, ByteBufAllocator.DEFAULT, maxBytes));
  }

  /** Returns the fault from which the calling cluster derives the same failure code. */
  private static StreamFailure toFault(MeshFailure failure) {
    StreamFault fault =
        Arrays.stream(StreamFault.values())
            .filter(each -> StreamFailures.ofReply(each) == failure.code())
            .findFirst()
            .orElse(StreamFault.FAILED);
    return new StreamFailure(fault, failure.detail().message());
  }
}
