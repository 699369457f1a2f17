package io.actormesh.runtime.client.diagnostics;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.StreamFailures;
import io.actormesh.runtime.stream.StreamObserver;
import io.actormesh.runtime.telemetry.EdgeStats;
import org.jspecify.annotations.Nullable;

/** An observer that records a reply stream in the statistics of its caller-endpoint pair. */
public record EdgeStream(EdgeStats edge) implements StreamObserver {

  @Override
  public void onStarted() {
    edge.streamOpened();
  }

  @Override
  public void onElement() {
    edge.streamElement();
  }

  @Override
  public void onTerminated(@Nullable StreamFault fault) {
    edge.streamEnded(codeOf(fault));
  }

  private static @Nullable FailureCode codeOf(@Nullable StreamFault fault) {
    return fault == null ? null : StreamFailures.ofReply(fault);
  }
}
