package io.actormesh.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.MeshFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for the outcomes of calls. */
final class Outcomes {
  private Outcomes() {}

  static <T> T reply(CompletableFuture<T> call) throws Exception {
    return call.get(60, TimeUnit.SECONDS);
  }

  static MeshFailure failure(CompletableFuture<?> call) throws Exception {
    Object outcome = reply(call.handle((reply, failure) -> failure == null ? reply : failure));
    assertThat(outcome).isInstanceOf(MeshFailure.class);
    return (MeshFailure) outcome;
  }
}
