package io.actormesh.runtime.client;

import org.jetbrains.annotations.ApiStatus;

/**
 * A listener that is invoked once when a call completes, after all layers have been notified.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface CallCompletionListener<C> {
  void onCompleted(Call<C> call, Outcome outcome);
}
