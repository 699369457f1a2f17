package io.actormesh.manual;

import io.actormesh.runtime.node.MeshNode;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/reference/pekko-settings.md. */
final class PekkoSettingsSnippets {

  interface Main {
    interface Command {}

    static Behavior<Command> create() {
      return Behaviors.empty();
    }
  }

  ActorRef<Main.Command> start() {
    MeshNode node = MeshNode.builder().systemName("Shop").guardian(Main.create()).start();
    ActorRef<Main.Command> main = node.guardian();
    return main;
  }
}
