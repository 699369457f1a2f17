package io.actormesh.runtime.node.parts;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The HTTP ports that a node has opened. Thread-safe. */
public final class OpenPorts {

  /**
   * The timeout for opening a port. Binding is nearly instantaneous, so the timeout only detects an
   * HTTP server that hangs.
   */
  private static final Duration BIND_TIMEOUT = Duration.ofSeconds(60);

  private volatile @Nullable IngressPort ingress;

  /** The reason why the latest reload of the routes has failed, or null. */
  public volatile @Nullable String reloadFailure;

  public void setIngress(IngressPort open) {
    ingress = open;
  }

  /** Returns the ingress, or empty if it is not open yet or the node has no ingress. */
  public Optional<IngressPort> ingress() {
    return Optional.ofNullable(ingress);
  }

  public OptionalInt http() {
    IngressPort open = ingress;
    return open == null ? OptionalInt.empty() : OptionalInt.of(open.port());
  }

  public static <T> CompletionStage<T> withBindTimeout(CompletionStage<T> opened) {
    return Timers.system().orTimeout(opened.toCompletableFuture().copy(), BIND_TIMEOUT);
  }
}
