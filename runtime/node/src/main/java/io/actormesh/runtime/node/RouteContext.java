package io.actormesh.runtime.node;

import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The actor system and the service clients for the application's Pekko HTTP routes. Thread-safe.
 *
 * <p>A call that is made inside a directive has the identity, deadline, priority and trace of the
 * HTTP request, also after asynchronous directives such as {@code entity} and {@code onSuccess}. To
 * make such a call from a {@code CompletionStage} callback or a stream, run it on the executor that
 * the {@code extractExecutionContext} directive provides.
 */
public interface RouteContext extends ServiceClients {

  /** Returns the node's actor system. */
  ActorSystem<?> system();
}
