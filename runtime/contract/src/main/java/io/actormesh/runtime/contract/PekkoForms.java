package io.actormesh.runtime.contract;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.JavaSerializer;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.util.ByteString;
import org.jetbrains.annotations.ApiStatus;
import scala.util.Try;

/**
 * The conversion of types through the application's Pekko serializers. Contracts are created before
 * any actor system, so the nodes of this JVM register their systems here.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PekkoForms {

  private static final List<ExtendedActorSystem> SYSTEMS = new CopyOnWriteArrayList<>();

  private static final JsonForm NO_JSON =
      new JsonForm.Unavailable(
          "the type is carried by a Pekko serializer, which must not receive the input of external"
              + " clients",
          "declare the operation with internal(), or use another TypeConversion");

  record Serialized(int serializer, String manifest, ByteString bytes) {}

  private PekkoForms() {}

  /**
   * Makes the serializers of a system available until it terminates, and verifies that it has one
   * for each type in the shapes that needs it.
   */
  public static void register(ExtendedActorSystem system, Stream<Shape> shapes) {
    SYSTEMS.add(0, system);
    system.registerOnTermination((Runnable) () -> SYSTEMS.remove(system));
    shapes
        .flatMap(shape -> Shapes.parts(shape).stream())
        .filter(
            part ->
                part instanceof CompositeShape composite
                    && composite.jsonForm().equals(Optional.of(NO_JSON)))
        .forEach(part -> serializer(system, part.rawType()));
  }

  static CarriedForm of(ResolvedType type) {
    return new CarriedForm(
        Serialized.class,
        value -> encode(type.raw(), value),
        form -> decode(type.raw(), (Serialized) form),
        NO_JSON);
  }

  private static Serialized encode(Class<?> type, Object value) {
    ExtendedActorSystem system = system();
    Serializer serializer = serializer(system, type);
    byte[] bytes =
        Serialization$.MODULE$.withTransportInformation(system, () -> serializer.toBinary(value));
    return new Serialized(
        serializer.identifier(),
        Serializers.manifestFor(serializer, value),
        ByteString.fromArrayUnsafe(bytes));
  }

  /** Only the declared type selects the serializer, and a manifest can name only a subtype. */
  private static Object decode(Class<?> type, Serialized form) {
    ExtendedActorSystem system = system();
    Serializer serializer = serializer(system, type);
    if (serializer.identifier() != form.serializer()) {
      throw new IllegalArgumentException(
          "a "
              + type.getName()
              + " was written by serializer "
              + form.serializer()
              + " (expected: "
              + serializer.identifier()
              + ", to which it is bound)");
    }
    if (!(serializer instanceof SerializerWithStringManifest) && !form.manifest().isEmpty()) {
      try {
        var unused =
            Class.forName(form.manifest(), false, system.dynamicAccess().classLoader())
                .asSubclass(type);
      } catch (ClassNotFoundException | ClassCastException e) {
        throw new IllegalArgumentException("the manifest is not a subtype of " + type.getName(), e);
      }
    }
    Try<Object> value =
        SerializationExtension.get(system)
            .deserialize(form.bytes().toArrayUnsafe(), form.serializer(), form.manifest());
    if (value.isFailure()) {
      throw new IllegalArgumentException(value.failed().get());
    }
    return type.cast(value.get());
  }

  private static ExtendedActorSystem system() {
    return SYSTEMS.stream()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("A Pekko serializer requires a running node"));
  }

  @CanIgnoreReturnValue
  private static Serializer serializer(ExtendedActorSystem system, Class<?> type) {
    String fix = ". Bind it to your own serializer in pekko.actor.serialization-bindings";
    try {
      Serializer found = SerializationExtension.get(system).serializerFor(type);
      if (found instanceof JavaSerializer || found instanceof DisabledJavaSerializer) {
        throw new IllegalArgumentException(type.getName() + " would use Java serialization" + fix);
      }
      if (found.getClass().getName().startsWith("io.actormesh.runtime.state.")) {
        throw new IllegalArgumentException(
            type.getName()
                + " is listed in storing(...), which replaces its serializer. Set"
                + " actormesh.state.serializer = application");
      }
      return found;
    } catch (NotSerializableException e) {
      throw new IllegalArgumentException(type.getName() + " has no serializer" + fix, e);
    }
  }
}
