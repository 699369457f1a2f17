package io.actormesh.runtime.fault;

import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The only way to give a node a {@link FaultSource}. Code must pass it to the node's builder, so
 * neither a setting nor a message can enable the faults.
 */
public final class FaultSetup extends Setup {

  private final FaultSource source;

  public FaultSetup(FaultSource source) {
    this.source = source;
  }

  /** Returns the source of a node, or null if the test kit has not created the node. */
  public static @Nullable FaultSource sourceOf(ActorSystem<?> system) {
    return system.settings().setup().get(FaultSetup.class).map(setup -> setup.source).orElse(null);
  }
}
