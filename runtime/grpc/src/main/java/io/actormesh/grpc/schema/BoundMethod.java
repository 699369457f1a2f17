package io.actormesh.grpc.schema;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An operation that implements a method of a {@code .proto} service with its generated messages.
 */
final class BoundMethod<C> implements MethodSchema<C> {

  private static final int NONE = -1;

  private final MethodDescriptor method;
  private final Operation<C> operation;
  private final List<Component> components;
  private final List<KeyComponent> keyComponents;

  /** The position of the component that contains the request, or {@link #NONE}. */
  private final int position;

  /** The default instance of the request, or null if an empty request is not passed on. */
  private final @Nullable Message request;

  /**
   * Binds an operation to a method.
   *
   * @param routes the operation's routes, or none to check only its types
   */
  BoundMethod(MethodDescriptor method, Operation<C> operation, List<Route<C>> routes) {
    this.method = method;
    this.operation = operation;
    this.components = operation.message().components();
    this.keyComponents = KeyComponent.of(operation, routes);
    Descriptor input = method.getInputType();
    this.position =
        IntStream.range(0, method.isClientStreaming() ? 0 : components.size())
            .filter(i -> prototype(components.get(i).shape(), input).isPresent())
            .findFirst()
            .orElse(NONE);
    this.request =
        (position == NONE
                ? operation.argumentElement()
                : Optional.of(components.get(position).shape()))
            .flatMap(shape -> prototype(shape, input))
            .orElse(null);
    require(
        operation.streamsArgument() == method.isClientStreaming()
            && (request != null || (input.getFields().isEmpty() && !method.isClientStreaming())),
        "a component of type " + describe(input, method.isClientStreaming()));
    checkReply();
    if (!routes.isEmpty()) {
      checkOtherComponents(routes);
    }
  }

  private void checkReply() {
    Descriptor output = method.getOutputType();
    boolean matches =
        operation
            .reply()
            .or(operation::replyElement)
            .filter(shape -> !(shape instanceof Shape.Nothing))
            .map(shape -> prototype(unwrapped(shape), output).isPresent())
            .orElse(output.getFields().isEmpty());
    require(
        matches && operation.streamsReply() == method.isServerStreaming(),
        "a reply of type " + describe(output, method.isServerStreaming()));
  }

  private static Shape unwrapped(Shape reply) {
    return reply.rawType() == GrpcReply.class && reply instanceof CompositeShape wrapper
        ? wrapper.components().get(0).shape()
        : reply;
  }

  private boolean isMetadata(int index) {
    return components.get(index).shape().rawType() == GrpcMetadata.class;
  }

  @Override
  public boolean repliesWithMetadata() {
    return operation
        .reply()
        .or(operation::replyElement)
        .filter(shape -> shape.rawType() == GrpcReply.class)
        .isPresent();
  }

  private void checkOtherComponents(List<Route<C>> routes) {
    for (int i = 0; i < components.size(); i++) {
      String name = components.get(i).name();
      require(
          i == position
              || isMetadata(i)
              || !components.get(i).required()
              || routes.stream()
                  .anyMatch(
                      route ->
                          route.request().headers().stream()
                              .anyMatch(header -> header.component().equals(name))),
          "that the component " + name + " is optional or bound to a header");
    }
  }

  private void require(boolean condition, String expected) {
    if (!condition) {
      throw new IllegalArgumentException(
          operation.messageType().getSimpleName()
              + " cannot implement "
              + method.getFullName()
              + " (expected: "
              + expected
              + ")");
    }
  }

  private static String describe(Descriptor type, boolean stream) {
    return stream ? "Source<" + type.getName() + ", NotUsed>" : type.getName();
  }

  private static Optional<Message> prototype(Shape shape, Descriptor expected) {
    if (!Message.class.isAssignableFrom(shape.rawType())) {
      return Optional.empty();
    }
    try {
      return Optional.of((Message) shape.rawType().getMethod("getDefaultInstance").invoke(null))
          .filter(
              message ->
                  message.getDescriptorForType().getFullName().equals(expected.getFullName()));
    } catch (ReflectiveOperationException notGenerated) {
      return Optional.empty();
    }
  }

  @Override
  public Operation<C> operation() {
    return operation;
  }

  @Override
  public String name() {
    return method.getName();
  }

  @Override
  public String path() {
    return "/" + method.getService().getFullName() + "/" + name();
  }

  @Override
  public boolean hasHead() {
    return false;
  }

  @Override
  public C decodeRequest(byte[] bytes, int offset, int length, Map<String, List<String>> metadata) {
    return decodeRequest(bytes, offset, length, metadata, GrpcMetadata::empty);
  }

  @Override
  public C decodeRequest(
      byte[] bytes,
      int offset,
      int length,
      Map<String, List<String>> bound,
      Supplier<GrpcMetadata> all) {
    @Nullable Object[] values = new Object[components.size()];
    for (int i = 0; i < values.length; i++) {
      if (i == position) {
        values[i] = decodeElement(bytes, offset, length);
      } else {
        values[i] = isMetadata(i) ? all.get() : fromMetadata(i, bound);
      }
    }
    try {
      return operation.create(values, null);
    } catch (RuntimeException rejected) {
      throw FieldProblem.rejectedBy(operation.message(), rejected).toCodecException();
    }
  }

  private @Nullable Object fromMetadata(int index, Map<String, List<String>> metadata) {
    try {
      return MetadataValues.read(operation.message(), index, metadata);
    } catch (FieldProblem problem) {
      throw problem.toCodecException();
    }
  }

  @Override
  public void checkKey(C message, String key) {
    keyComponents.forEach(each -> each.check(operation.value(message, each.position()), key));
  }

  @Override
  public Object decodeElement(byte[] bytes, int offset, int length) {
    try {
      return requireNonNull(request).getParserForType().parseFrom(bytes, offset, length);
    } catch (InvalidProtocolBufferException invalid) {
      throw FieldProblem.whileReading(invalid).toCodecException();
    }
  }

  @Override
  public byte[] encodeReply(@Nullable Object reply, int headroom) {
    Object content = reply instanceof GrpcReply<?> wrapped ? wrapped.message() : reply;
    if (!(content instanceof Message message)) {
      return new byte[headroom];
    }
    byte[] bytes = new byte[headroom + message.getSerializedSize()];
    message.toByteString().copyTo(bytes, headroom);
    return bytes;
  }
}
