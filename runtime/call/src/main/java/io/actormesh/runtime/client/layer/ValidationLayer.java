package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;

/** The layer that fails a call whose message violates its constraints. */
final class ValidationLayer implements CallLayer {

  @Override
  public void enter(Call<?> call, NextLayer next) {
    if (call.invalid == null) {
      next.forward(call);
    } else {
      call.fail(call.invalid);
    }
  }
}
