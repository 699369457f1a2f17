package io.actormesh.membership.consul;

import io.actormesh.membership.MembershipException;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.setup.Setup;

/** The Consul settings of an actor system, for the classes that Pekko instantiates. */
public final class ConsulSetup extends Setup {

  private final ConsulSettings settings;

  public ConsulSetup(ConsulSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the settings with which the actor system was created.
   *
   * @throws MembershipException if it is not the actor system of a node
   */
  public static ConsulSettings settingsOf(ActorSystem system) {
    return system
        .settings()
        .setup()
        .get(ConsulSetup.class)
        .orElseThrow(
            () ->
                new MembershipException(
                    "The actor system '" + system.name() + "' has no Consul settings.",
                    "Use Consul discovery in the actor system of a node, which MeshNode.system() returns."))
        .settings;
  }
}
