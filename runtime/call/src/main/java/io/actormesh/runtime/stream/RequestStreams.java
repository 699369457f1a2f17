package io.actormesh.runtime.stream;

import io.actormesh.runtime.call.UploadTimeout;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The attributes by which the ingress declares how a request stream affects the deadline of its
 * call. They must be added after the last operator.
 */
public final class RequestStreams {

  private record Paced() implements Attributes.Attribute {}

  private record Relayed(UploadTimeout timeout) implements Attributes.Attribute {}

  private RequestStreams() {}

  /** Declares that a stream fails by itself if its client is too slow. */
  public static Source<Object, NotUsed> paced(Source<Object, NotUsed> stream) {
    return stream.addAttributes(Attributes.apply(new Paced()));
  }

  /** Declares that a stream belongs to another cluster's call, whose rule still applies. */
  public static Source<Object, NotUsed> relayed(
      Source<Object, NotUsed> stream, UploadTimeout timeout) {
    return stream.addAttributes(Attributes.apply(new Relayed(timeout)));
  }

  /** Returns a stream that was derived from another, with that stream's relayed rule. */
  public static Source<Object, NotUsed> derived(
      Source<Object, NotUsed> stream, Source<Object, NotUsed> original) {
    return original
        .getAttributes()
        .getAttribute(Relayed.class)
        .map(rule -> relayed(stream, rule.timeout()))
        .orElse(stream);
  }

  /** Returns the rule for a call with the given stream and limits. */
  public static UploadTimeout timeout(
      Source<Object, NotUsed> stream, long timeoutNanos, long maxExtensionNanos) {
    Attributes attributes = stream.getAttributes();
    boolean paced = attributes.getAttribute(Paced.class).isPresent();
    return attributes
        .getAttribute(Relayed.class)
        .map(Relayed::timeout)
        .orElseGet(() -> new UploadTimeout(timeoutNanos, maxExtensionNanos, paced));
  }
}
