package io.actormesh.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.StateSerializer;
import java.util.List;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationSetup;
import org.apache.pekko.serialization.SerializerDetails;

/**
 * The mesh's serializers for Pekko's {@code EventSourcedBehaviorTestKit}. With them, its checks of
 * commands, replies, events and state fail for the values that a mesh cannot send or store.
 *
 * <pre>{@code
 * static final ActorTestKit KIT =
 *     MeshSerialization.testKit(
 *         EventSourcedBehaviorTestKit.config(), Cart.CONTRACT, Cart.Event.class, Cart.State.class);
 * }</pre>
 */
public final class MeshSerialization {

  private MeshSerialization() {}

  /**
   * Starts a local {@link ActorTestKit} whose actor system serializes the messages and replies of a
   * contract, and the given stored types, as a node does. The caller must shut it down.
   *
   * @param config the settings of the actor system, such as {@code
   *     EventSourcedBehaviorTestKit.config()}; {@code application.conf} is not loaded
   * @param storedTypes the types that the service passes to {@code KeyedPlacement.storing}
   * @throws io.actormesh.runtime.contract.ContractException if the mesh cannot store one of the
   *     types
   */
  public static ActorTestKit testKit(
      Config config, ServiceContract<?> contract, Class<?>... storedTypes) {
    List<StoredType> stored =
        StoredType.of(contract.name(), List.of(storedTypes), contract.conversions());
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(ConfigFactory.load(config)),
            SerializationSetup.create(system -> serializers(system, contract, stored)));
    return ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "mesh-serialization", setup));
  }

  private static List<SerializerDetails> serializers(
      ExtendedActorSystem system, ServiceContract<?> contract, List<StoredType> stored) {
    List<Class<?>> storedClasses =
        stored.stream().<Class<?>>map(type -> type.shape().rawType()).toList();
    ContractSerializer<?> messages = new ContractSerializer<>(contract, system);
    // A stored value that is also a reply is checked in its stored form.
    List<Class<?>> messageClasses =
        messages.classes().stream()
            .filter(type -> storedClasses.stream().noneMatch(each -> each.isAssignableFrom(type)))
            .toList();
    return List.of(
        SerializerDetails.create("actormesh-contract", messages, messageClasses),
        SerializerDetails.create("actormesh-state", new StateSerializer(stored), storedClasses));
  }
}
