package io.actormesh.membership.formation;

import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import io.actormesh.membership.pekko.ControlJackson;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apache.pekko.serialization.jackson.JacksonSerializer;

/**
 * Replaces Pekko's {@code jackson-cbor} serializer on a node whose application has customized
 * Jackson. It serializes the application's objects with the application's settings, and {@link
 * Introductions} with Pekko's defaults.
 *
 * <p>{@link Introductions} cannot move to a separate serializer, because the identifier of {@code
 * jackson-cbor} is part of their wire format. The superclass is internal to Pekko; see {@link
 * ControlJackson}.
 */
public final class SharedCborSerializer extends JacksonSerializer {

  private static final String MANIFEST_PREFIX = Introductions.class.getName() + "$";

  private final ControlJackson control;

  /** Creates the serializer. Pekko calls this constructor reflectively. */
  public SharedCborSerializer(ExtendedActorSystem system, String name) {
    super(
        system,
        name,
        JacksonObjectMapperProvider.get(system).getOrCreate(name, Optional.of(new CBORFactory())));
    this.control = new ControlJackson(system);
  }

  @Override
  public String manifest(Object value) {
    return value instanceof Introductions.Message ? control.manifest(value) : super.manifest(value);
  }

  @Override
  public byte[] toBinary(Object value) {
    return value instanceof Introductions.Message ? control.toBinary(value) : super.toBinary(value);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return manifest.startsWith(MANIFEST_PREFIX)
        ? control.fromBinary(bytes, manifest)
        : super.fromBinary(bytes, manifest);
  }
}
