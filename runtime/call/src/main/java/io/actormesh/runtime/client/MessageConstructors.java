package io.actormesh.runtime.client;

import java.util.concurrent.Callable;

/** Invokes the constructors of messages through Pekko's functions, which declare exceptions. */
final class MessageConstructors {

  private MessageConstructors() {}

  static <M> M invoke(Callable<M> constructor) {
    try {
      return constructor.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException("Failed to create the message: " + e, e);
    }
  }
}
