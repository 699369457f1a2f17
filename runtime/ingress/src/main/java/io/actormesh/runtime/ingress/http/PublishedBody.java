package io.actormesh.runtime.ingress.http;

import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;

/**
 * A response attribute that replaces the entity with a publisher, which avoids the cost of
 * materializing a stream. The response's entity must be empty, and its content type is a raw
 * header.
 *
 * @param chunks the body. The server subscribes on the event loop, unless the client has already
 *     disconnected. It requests a chunk when the previous one has been written, and aborts the
 *     response if the publisher fails
 * @param length the length of the body, if it is known
 */
public record PublishedBody(Publisher<ByteString> chunks, OptionalLong length) {

  public static final AttributeKey<PublishedBody> KEY =
      AttributeKey.create("published-body", PublishedBody.class);
}
