package io.actormesh.runtime.durable;

import com.typesafe.config.Config;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.time.Timers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The properties of a node that its keyed services use.
 *
 * @param leaving returns whether the node is shutting down
 */
public record DurableNode(
    ActorSystem<Void> system,
    NodeSettings settings,
    KeyedSettings keyed,
    Config application,
    StoredState state,
    List<KeyedDefinition<?>> services,
    Timers timers,
    BooleanSupplier leaving) {

  public Executor blocking() {
    return system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Returns the keyed service with the given name. */
  public Optional<KeyedDefinition<?>> service(String name) {
    return services.stream().filter(service -> service.name().equals(name)).findFirst();
  }
}
