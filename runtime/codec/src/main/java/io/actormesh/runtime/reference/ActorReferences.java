package io.actormesh.runtime.reference;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorPathExtractor$;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Converts the actor references in a node's messages to and from text. The text consists of a type
 * ID and Pekko's serialization format of the reference.
 *
 * <p>The node that first sends a reference supplies the type ID. Messages to the reference return
 * this ID, so that the node can decode them with its own version of the contract.
 *
 * <p>If a node forwards a reference in a field of another type, the text ends with {@code
 * narrowed}, because the field's encoding does not match the ID. The receiver then uses the type
 * that it knows under the ID, or else the field's type and ID. This class is thread-safe.
 */
public final class ActorReferences implements ReferenceText {

  private static final String NARROWED = " narrowed";
  private static final Pattern TEXT =
      Pattern.compile("([0-9a-f]{16}) (\\S{1,2048})(" + NARROWED + ")?");

  private final ActorRefResolver resolver;
  private final ConcurrentMap<String, MessageType> types;
  private final FileAddresses files;

  /**
   * Creates the conversion for an actor system whose configuration includes the runtime's {@code
   * reference.conf}.
   */
  public ActorReferences(ActorSystem<?> system) {
    this(system, FileAddresses.UNSUPPORTED);
  }

  /** Creates the conversion for a node, whose messages can also refer to spooled files. */
  public ActorReferences(ActorSystem<?> system, FileAddresses files) {
    this.files = files;
    this.resolver = ActorRefResolver.get(system);
    this.types = ReferenceSerializer.of(system).types();
  }

  /**
   * Prepares this node to receive messages for all references that the contract's operations
   * contain.
   */
  public void prepare(ServiceContract<?> contract) {
    contract.operations().stream()
        .filter(Operation::usesReferences)
        .flatMap(operation -> operation.shapes().stream())
        .forEach(this::prepareParts);
  }

  @Override
  public void prepare(Shape.Reference shape) {
    MessageType known = types.get(shape.id());
    if (shape.message().isPresent() && (known == null || !known.shape().equals(shape))) {
      types.put(shape.id(), new MessageType(shape, this));
      prepareParts(shape.message().get());
    }
  }

  private void prepareParts(Shape shape) {
    for (Shape part : Shapes.parts(shape)) {
      if (part instanceof Shape.Reference reference) {
        prepare(reference);
      }
    }
  }

  @Override
  public FileAddresses files() {
    return files;
  }

  @Override
  public String write(Shape.Reference shape, ActorRef<?> reference) {
    String path = resolver.toSerializationFormat(reference);
    SerializingRef received = SerializingRef.of(reference).orElse(null);
    if (received == null || shape.message().isEmpty()) {
      return shape.id() + " " + path;
    }
    return received.typeId() + " " + path + (received.type().isTypeOf(shape) ? "" : NARROWED);
  }

  @Override
  @SuppressForbidden("the actor existed before its reference was sent")
  public ActorRef<?> read(Shape.Reference shape, String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || !isActorPath(parts.group(2))) {
      throw new IllegalArgumentException("expected an actor reference");
    }
    ActorRef<?> resolved = resolver.resolveActorRef(parts.group(2));
    String typeId = parts.group(1);
    MessageType type = types.get(shape.id());
    if (type == null) {
      return resolved;
    }
    if (parts.group(3) == null) {
      return SerializingRef.wrapIfRemote(resolved, type, typeId);
    }
    MessageType original = types.get(typeId);
    return original == null
        ? SerializingRef.wrapIfRemote(resolved, type, shape.id())
        : SerializingRef.wrapIfRemote(resolved, original, typeId);
  }

  /**
   * Returns whether the text is an actor path. Pekko would resolve any other text to dead letters
   * without an error.
   */
  private static boolean isActorPath(String text) {
    return ActorPathExtractor$.MODULE$.unapply(text).isDefined();
  }
}
