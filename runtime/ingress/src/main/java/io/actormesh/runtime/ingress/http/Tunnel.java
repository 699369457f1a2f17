package io.actormesh.runtime.ingress.http;

import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Subscriber;

/**
 * The attribute of a response with status 101 that turns the connection into a byte stream. The
 * response's {@link PublishedBody} supplies the bytes for the client.
 *
 * @param incoming receives the client's bytes, and is completed when the client closes its side
 */
public record Tunnel(Subscriber<ByteString> incoming) {
  public static final AttributeKey<Tunnel> KEY = AttributeKey.create("tunnel", Tunnel.class);
}
