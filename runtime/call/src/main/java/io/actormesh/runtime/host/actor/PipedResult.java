package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.context.WorkScope;

/**
 * The message that {@code pipeToSelf} or {@code context.ask} has produced, with the scope of the
 * request that started it. The interceptor passes only the message to the behavior.
 */
record PipedResult(Object message, WorkScope scope) {}
