package io.actormesh.runtime.state;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.pekko.ControlJackson;
import java.io.NotSerializableException;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import org.jetbrains.annotations.ApiStatus;
import scala.jdk.javaapi.OptionConverters;

/**
 * Registers a {@link StateSerializer} with Pekko in such a way that values which Pekko's Jackson
 * serializers have stored remain readable.
 *
 * <p>Those serializers read a class only if it is bound to a {@link JacksonSerializer} or matches
 * {@code allowed-class-prefix}. A prefix would also admit unrelated classes with the same name
 * prefix. This class therefore extends that internal Pekko class without using any of its code,
 * which admits exactly the stored types. {@code JournalMigrationTest} fails if Pekko changes the
 * check.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StoredTypeBinding extends JacksonSerializer {

  private final StateSerializer delegate;

  public StoredTypeBinding(ExtendedActorSystem system, StateSerializer delegate) {
    super(system, ControlJackson.BINDING, new ObjectMapper());
    this.delegate = delegate;
  }

  /** Returns the node's serializer of stored types, or empty if the node declares none. */
  public static Optional<StateSerializer> find(Serialization serialization) {
    return OptionConverters.toJava(
            serialization.serializerByIdentity().get(StateSerializer.IDENTIFIER))
        .map(binding -> ((StoredTypeBinding) binding).delegate);
  }

  @Override
  public int identifier() {
    return StateSerializer.IDENTIFIER;
  }

  @Override
  public String manifest(Object value) {
    return delegate.manifest(value);
  }

  @Override
  public byte[] toBinary(Object value) {
    return delegate.toBinary(value);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    try {
      return delegate.fromBinary(bytes, manifest);
    } catch (NotSerializableException e) {
      throw StoredTypeBinding.<RuntimeException>rethrow(e);
    }
  }

  /** Throws a checked exception that Pekko expects, but that the Scala superclass omits. */
  @SuppressWarnings("unchecked")
  private static <E extends Exception> RuntimeException rethrow(Exception e) throws E {
    throw (E) e;
  }
}
