package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.ReplyRef;

/**
 * Fails a call when Pekko reports its message as unhandled. For {@code Effect().unhandled()} and
 * for stashed messages, the {@code UnhandledMessage} event on the event stream is the only
 * indication that the message was not handled.
 */
final class UnhandledCalls {

  private UnhandledCalls() {}

  /** Fails the call that a message belongs to, if it is a request to this service. */
  static void fail(String service, Object message) {
    ReplyRefs.directlyIn(message).stream()
        .filter(ref -> ref.context().service().equals(service))
        .forEach(ReplyRef::failUnhandled);
  }
}
