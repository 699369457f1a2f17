package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.membership.formation.SharedCborSerializer;
import io.actormesh.membership.pekko.ControlJackson;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.node.plan.NodePlan;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.serialization.SerializationSetup;
import org.apache.pekko.serialization.SerializerDetails;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProviderSetup;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Combines the application's serializers with those of the mesh, so that the application's bindings
 * and Jackson settings do not change the mesh's messages.
 */
final class SystemSerializers {

  private SystemSerializers() {}

  /** Returns the settings that protect the mesh's messages from the application's settings. */
  static Config overrides(NodePlan plan) {
    Config bindings = ControlMessageBindings.of(plan.application());
    boolean customJackson =
        PekkoDefaults.isCustomized(plan.application(), ControlJackson.SECTION)
            || plan.system().setup().get(JacksonObjectMapperProviderSetup.class).isPresent();
    return customJackson
        ? bindings.withValue(
            "pekko.actor.serializers.jackson-cbor",
            ConfigValueFactory.fromAnyRef(SharedCborSerializer.class.getName()))
        : bindings;
  }

  /** Returns the application's setups together with the configuration and all serializers. */
  static ActorSystemSetup setup(NodePlan plan, Config config) {
    return plan.system()
        .setup()
        .withSetup(BootstrapSetup.create(config))
        .withSetup(SerializationSetup.create(system -> serializers(plan, system)));
  }

  private static List<SerializerDetails> serializers(NodePlan plan, ExtendedActorSystem system) {
    List<SerializerDetails> all = new ArrayList<>();
    plan.system()
        .setup()
        .get(SerializationSetup.class)
        .map(own -> own.createSerializers().apply(system))
        .ifPresent(own -> all.addAll(CollectionConverters.asJava(own)));
    plan.state().serializer(system).ifPresent(all::add);
    return all;
  }
}
