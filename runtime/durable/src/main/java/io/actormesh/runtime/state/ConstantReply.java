package io.actormesh.runtime.state;

/**
 * A command of the runtime whose reply is known before its events commit. Its idempotency key is
 * stored together with that reply, which saves a second statement.
 */
public interface ConstantReply {}
