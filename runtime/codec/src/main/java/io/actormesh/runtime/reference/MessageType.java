package io.actormesh.runtime.reference;

import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.jackson.ValueCodec;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.contract.UnknownSubclasses;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** The messages that an actor reference accepts, and their codec. This class is thread-safe. */
final class MessageType {

  private final Shape.Reference shape;
  private final Shape message;
  private final ReferenceText references;

  /**
   * The classes that the codec knows, or an empty set if the messages are scalars or containers.
   */
  private final Set<Class<?>> classes;

  /**
   * The codec is created on first use, because its messages can contain references of this same
   * type.
   */
  private volatile @Nullable ValueCodec codec;

  MessageType(Shape.Reference shape, ReferenceText references) {
    this.shape = shape;
    this.message = shape.message().orElseThrow();
    this.references = references;
    this.classes = classesOf(message);
  }

  private static Set<Class<?>> classesOf(Shape message) {
    if (message instanceof UnionShape union) {
      return union.members().stream()
          .flatMap(member -> member.shape().valueClasses().stream())
          .collect(Collectors.toUnmodifiableSet());
    }
    return message instanceof CompositeShape composite ? composite.valueClasses() : Set.of();
  }

  Shape.Reference shape() {
    return shape;
  }

  /** Returns whether a reference accepts the same Java type, in this contract or in another. */
  boolean isTypeOf(Shape.Reference other) {
    return shape.status() == other.status()
        && other.message().filter(each -> each.rawType() == message.rawType()).isPresent();
  }

  /**
   * Returns whether the contract describes the message. Any other message, including an error
   * reply, is left to Pekko's serialization bindings.
   */
  boolean describes(Object candidate) {
    if (!shape.status()) {
      return describesValue(candidate);
    }
    return candidate instanceof StatusReply<?> status
        && status.isSuccess()
        && describesValue(status.getValue());
  }

  private boolean describesValue(Object value) {
    if (!classes.isEmpty()) {
      return classes.contains(value.getClass())
          || UnknownSubclasses.replace(value, classes::contains).isPresent();
    }
    return message.rawType().isInstance(value)
        || (message.rawType() == List.class && value instanceof Collection<?>);
  }

  byte[] encode(Object described) {
    return codec().encode(shape.status() ? ((StatusReply<?>) described).getValue() : described);
  }

  Object decode(byte[] bytes) {
    Object value = codec().decode(bytes);
    return shape.status() ? StatusReply.success(value) : value;
  }

  private ValueCodec codec() {
    ValueCodec current = codec;
    if (current == null) {
      current = new ValueCodec(message, references);
      codec = current;
    }
    return current;
  }
}
