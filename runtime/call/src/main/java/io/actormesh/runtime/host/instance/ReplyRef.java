package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.StubbedRequests;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.throttle.Limiter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.InvalidMessageException;
import org.apache.pekko.actor.MinimalActorRef;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.sysmsg.DeathWatchNotification;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.apache.pekko.dispatch.sysmsg.Unwatch;
import org.apache.pekko.dispatch.sysmsg.Watch;
import org.apache.pekko.pattern.PromiseActorRef;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * The {@code replyTo} reference of a call. Sending a message to it replies to the call, its
 * watchers receive {@code Terminated} when the call ends, and it can be sent to other nodes. It
 * uses Pekko internals in the same way as the temporary reference of Pekko's ask pattern; {@code
 * ReplyRefTest} fails if those internals change.
 *
 * <p>The reference is cheap because it has no actor and no timer, and is not registered with the
 * provider until its path is requested. The path is requested when the reference is serialized,
 * compared, hashed or printed.
 */
// equals() is avoided, because it would request the path and thereby register this reference.
@SuppressWarnings("ReferenceEquality")
public final class ReplyRef extends InternalActorRef implements MinimalActorRef {

  private static final long serialVersionUID = 1L;
  private static final Object REGISTERING = new Object();
  private static final Watcher NOTIFIED = new Watcher(null, null);
  private static final VarHandle PATH;
  private static final VarHandle REGISTERED;
  private static final VarHandle WATCHERS;

  static {
    try {
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      PATH = lookup.findVarHandle(ReplyRef.class, "path", Object.class);
      REGISTERED = lookup.findVarHandle(ReplyRef.class, "registered", boolean.class);
      WATCHERS = lookup.findVarHandle(ReplyRef.class, "watchers", Watcher.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private record Watcher(@Nullable InternalActorRef ref, @Nullable Watcher next) {}

  private final transient ActorRefProvider provider;
  private final transient HostedCall<?> call;

  /**
   * The {@link ActorPath}, {@link #REGISTERING} while a thread is creating the path, or null if the
   * path has not been requested.
   */
  private transient volatile @Nullable Object path;

  /**
   * Whether this reference can be resolved by its path. The thread that clears this flag
   * unregisters the reference.
   */
  @SuppressWarnings("UnusedVariable") // The field is read through the REGISTERED handle.
  private transient volatile boolean registered;

  private transient volatile @Nullable Watcher watchers;

  public ReplyRef(ActorRefProvider provider, HostedCall<?> call) {
    this.provider = provider;
    this.call = call;
  }

  /**
   * Returns whether a reference belongs to a call or to a Pekko ask, on any node. These references
   * are not actors, and they fail their operation when they receive a {@code Status.Failure}.
   */
  public static boolean acceptsFailure(org.apache.pekko.actor.typed.ActorRef<?> reference) {
    if (isRemote(reference)) {
      ActorPath parent = reference.path().parent();
      return parent.equals(parent.root().child("temp"));
    }
    ActorRef classic = toClassic(reference);
    return classic instanceof ReplyRef || classic instanceof PromiseActorRef;
  }

  /**
   * Returns the context of the call that a reply reference belongs to, even after the call has
   * completed. The result is empty unless this process serves the call.
   */
  public static Optional<CallContext> contextOf(org.apache.pekko.actor.typed.ActorRef<?> replyTo) {
    return toClassic(replyTo) instanceof ReplyRef ref
        ? Optional.of(ref.context())
        : StubbedRequests.contextOf(replyTo);
  }

  /** Returns whether a reference has the path of a call's reply reference, on any node. */
  public static boolean hasCallPath(org.apache.pekko.actor.typed.ActorRef<?> reference) {
    ActorPath path = reference.path();
    return path.name().startsWith("call$") && path.parent().equals(path.root().child("temp"));
  }

  /** Returns whether the messages to a reference are serialized and sent to another node. */
  public static boolean isRemote(org.apache.pekko.actor.typed.ActorRef<?> reference) {
    return toClassic(reference) instanceof InternalActorRef target && !target.isLocal();
  }

  /**
   * Returns the classic form of a reference, or null for Pekko's {@code TestInbox}, which has none.
   */
  public static @Nullable ActorRef toClassic(org.apache.pekko.actor.typed.ActorRef<?> reference) {
    try {
      return Adapter.toClassic(reference);
    } catch (UnsupportedOperationException testInbox) {
      return null;
    }
  }

  public org.apache.pekko.actor.typed.ActorRef<Object> typed() {
    return Adapter.toTyped(this);
  }

  public HostedCall<?> call() {
    return call;
  }

  public CallContext context() {
    return call.context();
  }

  public @Nullable ReplyGuard guard() {
    return call.guard();
  }

  /** Fails the call, because the service did not handle its message. */
  public void failUnhandled() {
    call.fail(RefusalMessages.unhandled(call.operation()), Limiter.Outcome.IGNORED);
  }

  /** Unregisters this reference and notifies its watchers, because the call has ended. */
  public void onCallEnded() {
    if (path instanceof ActorPath actorPath) {
      unregister(actorPath);
    }
    onCallOverdue();
  }

  private void unregister(ActorPath actorPath) {
    if ((boolean) REGISTERED.getAndSet(this, false)) {
      provider.unregisterTempActor(actorPath);
    }
  }

  /**
   * Notifies the watchers of this reference that the caller has stopped waiting. The reference
   * stays registered.
   */
  public void onCallOverdue() {
    if (watchers != null) {
      notifyWatchers();
    }
  }

  @Override
  public void $bang(Object message, @Nullable ActorRef sender) {
    if (message == null) {
      throw InvalidMessageException.apply("Message is null");
    }
    call.answered = true;
    if (message instanceof Status.Failure failure) {
      // MeshReplies sends this, and so does a client's ActorRef if a delegated call has failed.
      FailureReplies.send(call, failure.cause());
      return;
    }
    call.reply(message);
  }

  @Override
  public ActorPath path() {
    while (true) {
      Object current = path;
      if (current instanceof ActorPath actorPath) {
        return actorPath;
      }
      if (current == null && PATH.compareAndSet(this, null, REGISTERING)) {
        return register();
      }
      Thread.onSpinWait();
    }
  }

  private ActorPath register() {
    ActorPath newPath = null;
    try {
      newPath = provider.tempPath("call");
      if (!call.isFinished()) {
        provider.registerTempActor(this, newPath);
        registered = true;
      }
    } finally {
      path = newPath;
    }
    // If the call ended before the path was published, onCallEnded() could not unregister it, so
    // this thread must.
    if (call.isFinished()) {
      unregister(newPath);
    }
    return newPath;
  }

  @Override
  public void sendSystemMessage(SystemMessage message) {
    if (message instanceof Watch watch && isThis(watch.watchee()) && watch.watcher() != this) {
      addWatcher(watch.watcher());
    } else if (message instanceof Unwatch unwatch && isThis(unwatch.watchee())) {
      removeWatcher(unwatch.watcher());
    }
  }

  /**
   * Returns whether the watchee denotes this reference. A watch from another node identifies the
   * reference by its path. If the call ends while the watch message is being deserialized, the path
   * no longer resolves to this object, but the watcher must still be notified.
   */
  private boolean isThis(ActorRef watchee) {
    return watchee == this || (path != null && watchee.equals(this));
  }

  private void addWatcher(InternalActorRef watcher) {
    Watcher head = watchers;
    while (head != NOTIFIED && !WATCHERS.compareAndSet(this, head, new Watcher(watcher, head))) {
      head = watchers;
    }
    if (head == NOTIFIED) {
      sendTerminated(watcher);
    } else if (call.ended()) {
      notifyWatchers();
    }
  }

  private void removeWatcher(ActorRef watcher) {
    Watcher head = watchers;
    while (head != NOTIFIED && !WATCHERS.compareAndSet(this, head, without(head, watcher))) {
      head = watchers;
    }
  }

  private static @Nullable Watcher without(@Nullable Watcher list, ActorRef watcher) {
    if (list == null) {
      return null;
    }
    Watcher rest = without(list.next, watcher);
    return watcher.equals(list.ref) ? rest : new Watcher(list.ref, rest);
  }

  private void notifyWatchers() {
    Watcher list = (Watcher) WATCHERS.getAndSet(this, NOTIFIED);
    for (Watcher node = list; node != null && node != NOTIFIED; node = node.next) {
      if (node.ref != null) {
        sendTerminated(node.ref);
      }
    }
  }

  private void sendTerminated(InternalActorRef watcher) {
    watcher.sendSystemMessage(new DeathWatchNotification(this, true, false));
  }

  @Override
  public boolean isTerminated() {
    return call.ended();
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public ActorRefProvider provider() {
    return provider;
  }

  @Override
  public InternalActorRef getParent() {
    return provider.tempContainer();
  }

  @Override
  public InternalActorRef getChild(Iterator<String> name) {
    return MinimalActorRef.super.getChild(name);
  }

  // The lifecycle methods do nothing, because there is no underlying actor. The reference
  // terminates when its call ends.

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
