package io.actormesh.runtime.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.InvalidMessageException;
import org.apache.pekko.actor.MinimalActorRef;
import org.apache.pekko.actor.Nobody$;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * An actor reference without an actor, which passes each message to a function on the sending
 * thread. It never terminates, so it ignores its watchers.
 *
 * <p>This class uses Pekko internals in the same way as the temporary reference of Pekko's ask
 * pattern, because the public API offers only references with a mailbox, which would lose the
 * sender's call context. {@code ClientRefTest} fails if these internals change.
 */
final class VirtualRef extends InternalActorRef implements MinimalActorRef {

  private static final long serialVersionUID = 1L;

  private final transient ActorRefProvider provider;
  private final transient Supplier<ActorPath> pathFactory;
  private final transient Consumer<Object> receiver;
  private final transient Function<List<String>, @Nullable VirtualRef> descendants;
  private transient volatile @Nullable ActorPath path;

  private VirtualRef(
      ActorRefProvider provider,
      Supplier<ActorPath> pathFactory,
      Consumer<Object> receiver,
      Function<List<String>, @Nullable VirtualRef> descendants) {
    this.provider = provider;
    this.pathFactory = pathFactory;
    this.receiver = receiver;
    this.descendants = descendants;
  }

  /**
   * Creates a reference.
   *
   * @param pathFactory creates the path, which a plain {@code tell} does not need; called at most
   *     once
   */
  static VirtualRef create(
      ActorSystem<?> system, Supplier<ActorPath> pathFactory, Consumer<Object> receiver) {
    return new VirtualRef(providerOf(system), pathFactory, receiver, elements -> null);
  }

  /**
   * Registers a path under {@code /temp} whose descendants are created whenever Pekko resolves
   * them, and returns the path. The registration lasts as long as the actor system.
   *
   * @param descendants returns the reference for the remaining path elements, or null if there is
   *     none
   */
  static ActorPath registerRoot(
      ActorSystem<?> system,
      String prefix,
      Function<List<String>, @Nullable VirtualRef> descendants) {
    ActorRefProvider provider = providerOf(system);
    ActorPath root = provider.tempPath(prefix);
    Consumer<Object> deadLetters = system.deadLetters()::tell;
    provider.registerTempActor(
        new VirtualRef(provider, () -> root, deadLetters, descendants), root);
    return root;
  }

  private static ActorRefProvider providerOf(ActorSystem<?> system) {
    return ((ExtendedActorSystem) system.classicSystem()).provider();
  }

  <T> org.apache.pekko.actor.typed.ActorRef<T> typed() {
    return Adapter.toTyped(this);
  }

  @Override
  public void $bang(Object message, @Nullable ActorRef sender) {
    if (message == null) {
      throw InvalidMessageException.apply("Message is null");
    }
    receiver.accept(message);
  }

  @Override
  public ActorPath path() {
    ActorPath current = path;
    return current == null ? createPath() : current;
  }

  private synchronized ActorPath createPath() {
    ActorPath current = path;
    if (current == null) {
      current = pathFactory.get();
      path = current;
    }
    return current;
  }

  @Override
  public InternalActorRef getChild(Iterator<String> names) {
    List<String> elements = new ArrayList<>();
    while (names.hasNext()) {
      elements.add(names.next());
    }
    VirtualRef found = elements.isEmpty() ? this : descendants.apply(elements);
    return found == null ? Nobody$.MODULE$ : found;
  }

  @Override
  public InternalActorRef getParent() {
    return provider.tempContainer();
  }

  @Override
  public ActorRefProvider provider() {
    return provider;
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  // The remaining methods do nothing, because there is no underlying actor.
  @Override
  public void sendSystemMessage(SystemMessage message) {}

  @Override
  public void start() {}

  @Override
  public void resume(Throwable cause) {}

  @Override
  public void suspend() {}

  @Override
  public void restart(Throwable cause) {}

  @Override
  public void stop() {}
}
