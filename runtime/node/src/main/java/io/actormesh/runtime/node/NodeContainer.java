package io.actormesh.runtime.node;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/**
 * The container, such as a Spring context, in whose lifecycle a node runs. The container needs the
 * node before it has started itself, so the node pauses its startup before it announces that it is
 * ready. The methods must not block. Implementations are thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface NodeContainer {

  /**
   * Receives the node as soon as it can make calls.
   *
   * @return a stage that completes when the node may become ready
   */
  CompletionStage<?> onUsable(MeshNode node);

  /** Returns the reason why the container must receive no requests. */
  Optional<String> notReadyReason();

  /** Stops the container's own servers and listeners, while a draining node still serves them. */
  CompletionStage<?> stopCallers();

  /** Creates an instance of a constraint validator, with its dependencies. May block. */
  Object createValidator(Class<?> type);
}
