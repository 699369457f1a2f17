package io.actormesh.runtime.contract;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.jetbrains.annotations.ApiStatus;

/**
 * A reader that finds the streamed argument of a message and determines its element type.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StreamReader {
  private final ShapeReader shapes;
  private final ContractFindings findings;

  StreamReader(ShapeReader shapes, ContractFindings findings) {
    this.shapes = shapes;
    this.findings = findings;
  }

  /** Returns the index of the message's streamed argument, or {@link SuppliedComponents#NONE}. */
  int indexIn(Class<?> message, List<Property> components) {
    int[] sources =
        IntStream.range(0, components.size())
            .filter(i -> StreamTypes.isSource(components.get(i).type()))
            .toArray();
    for (int i = 1; i < sources.length; i++) {
      findings.add(
          location(message, components.get(sources[i])),
          "the message has another Source in addition to " + components.get(sources[0]).name(),
          "for several uploaded files, use FormFile; otherwise keep a single Source, and use a sealed interface of both element types as its element"
              + " type");
    }
    return sources.length == 0 ? SuppliedComponents.NONE : sources[0];
  }

  /**
   * Reads the streamed argument of a message. Returns empty if there is none or its type is not
   * supported.
   */
  Optional<Operation.Argument> readArgument(
      Class<?> message, List<Property> components, SuppliedComponents supplied) {
    if (supplied.argument() == SuppliedComponents.NONE) {
      return Optional.empty();
    }
    Property component = components.get(supplied.argument());
    String location = location(message, component);
    if (supplied.reply() == SuppliedComponents.NONE) {
      findings.add(
          location,
          "a one-way message cannot have a Source",
          "add a reply, such as ActorRef<Done> replyTo, to signal that the stream has been"
              + " consumed");
    }
    return readElementShape(InheritedTypes.in(message, component.type()), location)
        .map(element -> new Operation.Argument(component.name(), element));
  }

  /**
   * Returns the shape of a {@code Source}'s elements. If the type is not supported, records a
   * finding and returns empty.
   */
  Optional<Shape> readElementShape(Type source, String location) {
    if (StreamTypes.isScala(source)) {
      findings.add(
          location,
          "the Source of Pekko's Scala DSL is not supported",
          "use " + StreamTypes.EXPECTED);
      return Optional.empty();
    }
    if (!(source instanceof ParameterizedType generic)) {
      findings.add(location, "raw type Source", "specify the type arguments: Source<T, NotUsed>");
      return Optional.empty();
    }
    checkMaterialized(generic.getActualTypeArguments()[1], location);
    return shapes.readReply(generic.getActualTypeArguments()[0], location + "[]");
  }

  private void checkMaterialized(Type materialized, String location) {
    if (materialized != NotUsed.class) {
      findings.add(
          location,
          "the Source has the unsupported materialized type " + materialized.getTypeName(),
          "declare Source<T, NotUsed>, and discard the materialized value with"
              + " mapMaterializedValue(ignored -> NotUsed.getInstance())");
    }
  }

  private static String location(Class<?> message, Property component) {
    return message.getSimpleName() + "." + component.name();
  }
}
