package io.actormesh.runtime.reference;

import java.util.Optional;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ActorRefScope;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * A reference to a remote actor that puts each message into a {@link ReferenceMessage}. It has the
 * path of the actor, so it equals every other reference to the actor and can be watched.
 *
 * <p>This class extends Pekko's internal {@code InternalActorRef}, because Pekko has no public API
 * to add a serializer at run time or to select one for a recipient. {@code ActorReferencesTest}
 * fails if these internals change.
 */
final class SerializingRef extends InternalActorRef implements ActorRefScope {

  private static final long serialVersionUID = 1L;

  private final transient InternalActorRef remote;
  private final transient MessageType type;
  private final String typeId;

  private SerializingRef(InternalActorRef remote, MessageType type, String typeId) {
    this.remote = remote;
    this.type = type;
    this.typeId = typeId;
  }

  static org.apache.pekko.actor.typed.ActorRef<?> wrapIfRemote(
      org.apache.pekko.actor.typed.ActorRef<?> reference, MessageType type, String typeId) {
    return Adapter.toClassic(reference) instanceof InternalActorRef target && !target.isLocal()
        ? Adapter.toTyped(new SerializingRef(target, type, typeId))
        : reference;
  }

  /**
   * Returns the wrapper of a reference, or empty if the reference was not received in a message of
   * a contract.
   */
  static Optional<SerializingRef> of(org.apache.pekko.actor.typed.ActorRef<?> reference) {
    return Adapter.toClassic(reference) instanceof SerializingRef received
        ? Optional.of(received)
        : Optional.empty();
  }

  /** Returns the type with which this node encodes the messages. */
  MessageType type() {
    return type;
  }

  /** Returns the ID under which the actor's node decodes the messages. */
  String typeId() {
    return typeId;
  }

  @Override
  public void $bang(Object message, @Nullable ActorRef sender) {
    remote.tell(
        type.describes(message) ? new ReferenceMessage(typeId, type, message) : message, sender);
  }

  @Override
  public ActorPath path() {
    return remote.path();
  }

  @Override
  public void sendSystemMessage(SystemMessage message) {
    remote.sendSystemMessage(message);
  }

  @Override
  public boolean isLocal() {
    return false;
  }

  /** Returns false, as Pekko does for every remote reference. */
  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public ActorRefProvider provider() {
    return remote.provider();
  }

  @Override
  public InternalActorRef getParent() {
    return remote.getParent();
  }

  @Override
  public InternalActorRef getChild(Iterator<String> name) {
    return remote.getChild(name);
  }

  // Only an actor's parent calls the lifecycle methods, and the parent has a local reference.

  @Override
  public void start() {}

  @Override
  public void resume(Throwable cause) {}

  @Override
  public void suspend() {}

  @Override
  public void restart(Throwable cause) {}

  @Override
  public void stop() {
    remote.stop();
  }
}
