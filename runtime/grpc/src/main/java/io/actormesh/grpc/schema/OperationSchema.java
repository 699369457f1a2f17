package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.Route;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link MethodSchema}. */
final class OperationSchema<C> implements MethodSchema<C> {
  private static final int HEAD = 0;

  private final Operation<C> operation;
  private final String name;
  private final String path;
  private final boolean hasHead;
  private final List<KeyComponent> keyComponents;

  /** The components of the operation's message, other than the streamed argument. */
  private final MessageType components;

  private final MessageType request;
  private final MessageType reply;
  private final RecordMapper mapper;

  /** The content of a message of a client stream that has a head. */
  private record Part(boolean isHead, Object value) {}

  OperationSchema(
      String serviceName, Operation<C> operation, List<Route<C>> routes, TypeMapper types) {
    List<Route<C>> own =
        routes.stream().filter(each -> each.operation().equals(operation)).toList();
    this.keyComponents = KeyComponent.of(operation, own);
    this.operation = operation;
    this.name = Identifiers.ofWireName(operation.name());
    this.path = "/" + serviceName + "/" + name;
    this.components = new MessageType(label(operation.streamsArgument() ? "Head" : "Request"));
    this.mapper = new RecordMapper(operation.message(), types);
    mapper.defineRequest(components, boundComponents(own), headerComponents(own));
    this.hasHead = operation.streamsArgument() && !components.fields().isEmpty();
    this.request =
        operation
            .argumentElement()
            .map(element -> hasHead ? headOrElement(types.type(element)) : types.message(element))
            .orElse(components);
    this.reply =
        operation
            .reply()
            .or(operation::replyElement)
            .map(types::message)
            .orElseGet(() -> WellKnownTypes.empty(Done.getInstance()));
  }

  /** Returns the components that the routes set from the path, the query or the whole body. */
  private static <C> Set<String> boundComponents(List<Route<C>> routes) {
    Set<String> bound = new HashSet<>();
    for (Route<C> route : routes) {
      bound.addAll(route.parameters());
      bound.addAll(route.template().query());
      route.request().body().ifPresent(bound::add);
    }
    return bound;
  }

  private static <C> Set<String> headerComponents(List<Route<C>> routes) {
    return routes.stream()
        .flatMap(route -> route.request().headers().stream())
        .map(HeaderParameter::component)
        .collect(Collectors.toSet());
  }

  private TypeLabel label(String suffix) {
    return new TypeLabel(
        suffix + " " + name, name + suffix, name + suffix, operation.messageType());
  }

  private MessageType headOrElement(ProtoType element) {
    MessageType type = new OneofType(label("Request"), Part.class, Map.of());
    type.define(
        List.of(
            OneofType.member("head", FieldNumbers.of("(head)"), components),
            OneofType.member("element", FieldNumbers.of("(element)"), element)),
        (message, states) -> {
          int field = OneofType.selected(message, states);
          return new Part(field == HEAD, message.value(states, field));
        });
    return type;
  }

  MessageType request() {
    return request;
  }

  MessageType reply() {
    return reply;
  }

  @Override
  public Operation<C> operation() {
    return operation;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public boolean hasHead() {
    return hasHead;
  }

  @Override
  public C decodeRequest(byte[] bytes, int offset, int length, Map<String, List<String>> metadata) {
    Object states =
        hasHead
            ? decodePart(bytes, offset, length, true)
            : components.decode(bytes, offset, length);
    try {
      return operation
          .messageType()
          .cast(
              mapper.assemble(
                  components,
                  (Object[]) states,
                  metadata,
                  values -> operation.create(values, null)));
    } catch (RuntimeException thrown) {
      FieldProblem problem = ProtoInput.whileReading(thrown);
      throw (hasHead ? problem.inField("head") : problem).toCodecException();
    }
  }

  @Override
  public void checkKey(C message, String key) {
    for (KeyComponent component : keyComponents) {
      component.check(operation.value(message, component.position()), key);
    }
  }

  @Override
  public Object decodeElement(byte[] bytes, int offset, int length) {
    return hasHead
        ? decodePart(bytes, offset, length, false)
        : request.decode(bytes, offset, length);
  }

  private Object decodePart(byte[] bytes, int offset, int length, boolean first) {
    Part part = (Part) request.decode(bytes, offset, length);
    if (part.isHead() != first) {
      throw FieldProblem.unreadable(
              first
                  ? "missing; the first message of the stream must set this field"
                  : "only the first message of the stream may set this field")
          .inField("head")
          .toCodecException();
    }
    return part.value();
  }

  @Override
  public byte[] encodeReply(@Nullable Object value, int headroom) {
    if (operation.oneWay()) {
      return new byte[headroom];
    }
    if (value == null) {
      throw FieldProblem.unwritable("must not be null").toCodecException();
    }
    return reply.encode(value, headroom);
  }
}
