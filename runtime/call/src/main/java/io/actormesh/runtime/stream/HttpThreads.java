package io.actormesh.runtime.stream;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.ActorMaterializer;
import org.apache.pekko.stream.ActorMaterializerSettings;
import org.apache.pekko.stream.Materializer;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The dispatchers of a node's HTTP servers. They are separate from the application's dispatchers,
 * so that a node can still report its status when all application threads are busy.
 */
public enum HttpThreads {
  /** The dispatcher of the admin port. */
  ADMIN("actormesh.dispatchers.admin"),

  /** The dispatcher of the application's Pekko HTTP routes. */
  ROUTES("actormesh.dispatchers.routes");

  private final String dispatcher;

  HttpThreads(String dispatcher) {
    this.dispatcher = dispatcher;
  }

  /** Returns a selector that runs an actor on this dispatcher. */
  public DispatcherSelector selector() {
    return DispatcherSelector.fromConfig(dispatcher);
  }

  /** Returns this dispatcher as an executor. */
  public ExecutionContextExecutor executor(ActorSystem<?> system) {
    return system.dispatchers().lookup(selector());
  }

  /**
   * Creates a materializer that runs streams on this dispatcher. Create only one per server; it
   * shuts down with the actor system.
   */
  @SuppressWarnings("deprecation") // No other API sets the dispatcher for all streams of a server.
  public Materializer materializer(ActorSystem<?> system) {
    return ActorMaterializer.create(
        ActorMaterializerSettings.create(system.classicSystem()).withDispatcher(dispatcher),
        system.classicSystem());
  }
}
