package io.actormesh.runtime.contract;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.pattern.StatusReply;

/** A reader that finds the reply reference of a message and determines the reply type. */
final class ReplyReader {
  private final BiFunction<Type, String, Optional<Shape>> shapes;
  private final StreamReader streams;
  private final ContractFindings findings;

  ReplyReader(
      BiFunction<Type, String, Optional<Shape>> shapes,
      StreamReader streams,
      ContractFindings findings) {
    this.shapes = shapes;
    this.streams = streams;
    this.findings = findings;
  }

  /**
   * Returns the index of the message's reply reference, or {@link SuppliedComponents#NONE}. Unless
   * the contract specifies it, the reply reference is the only {@code ActorRef} of the message, or
   * else the one named {@code replyTo}.
   */
  int indexIn(Class<?> message, List<Property> properties, OperationBuilder settings) {
    List<Property> refs = properties.stream().filter(Property::isActorRef).toList();
    String declared = settings.replyField();
    if (settings.isOneWay() || (declared == null && refs.isEmpty())) {
      return SuppliedComponents.NONE;
    }
    if (declared == null && refs.size() == 1) {
      return properties.indexOf(refs.get(0));
    }
    List<String> names = refs.stream().map(Property::name).toList();
    int position = names.indexOf(declared == null ? "replyTo" : declared);
    if (position >= 0) {
      return properties.indexOf(refs.get(position));
    }
    String name = message.getSimpleName();
    findings.add(
        name,
        declared == null
            ? "the message has several ActorRefs " + names + ", and none is named replyTo"
            : "the reply reference '"
                + declared
                + "' is not one of the message's ActorRefs "
                + names,
        "name the reply reference with operation("
            + name
            + ".class, op -> op.replyTo(\"…\")), or use op.oneWay() if the message has no reply");
    return SuppliedComponents.NONE;
  }

  Optional<Operation.Reply> read(Class<?> message, List<Property> properties, int index) {
    if (index == SuppliedComponents.NONE) {
      return Optional.of(new Operation.Reply(ReplyKind.NONE, null, null, null));
    }
    Property component = properties.get(index);
    String location = message.getSimpleName() + "." + component.name();
    Optional<Type> replyType =
        firstTypeArgument(InheritedTypes.in(message, component.type()), location);
    if (replyType.isPresent() && TypeResolver.rawOf(replyType.get()) == StatusReply.class) {
      return firstTypeArgument(replyType.get(), location)
          .flatMap(type -> reply(ReplyKind.STATUS, type, location));
    }
    return replyType.flatMap(type -> reply(ReplyKind.PLAIN, type, location));
  }

  private Optional<Operation.Reply> reply(ReplyKind kind, Type type, String location) {
    if (StreamTypes.isSource(type)) {
      return streams
          .readElementShape(type, location)
          .map(element -> new Operation.Reply(kind, type, null, element));
    }
    return shapes.apply(type, location).map(shape -> new Operation.Reply(kind, type, shape, null));
  }

  private Optional<Type> firstTypeArgument(Type generic, String location) {
    if (generic instanceof ParameterizedType parameterized) {
      return Optional.of(TypeResolver.boundOf(parameterized.getActualTypeArguments()[0]));
    }
    findings.add(
        location,
        "raw type " + TypeResolver.rawOf(generic).getSimpleName(),
        "specify the reply type, such as ActorRef<Reply>");
    return Optional.empty();
  }
}
