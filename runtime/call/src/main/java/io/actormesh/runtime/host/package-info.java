/**
 * Serves unmodified typed actors as services. {@link io.actormesh.runtime.host.Host} queues
 * incoming calls outside the actors' mailboxes, runs each call at most once, and completes each
 * call with a reply or a typed rejection.
 *
 * <p>The call path is {@code Host} → {@code OperationRoute} (cached contract check) → {@code
 * Instance} (admission and queueing) → a run token in the actor's mailbox → {@code CallInterceptor}
 * (claims the next call, decodes it and applies the application's behavior) → {@code ReplyRef}
 * (encodes the reply).
 */
@NullMarked
package io.actormesh.runtime.host;

import org.jspecify.annotations.NullMarked;
