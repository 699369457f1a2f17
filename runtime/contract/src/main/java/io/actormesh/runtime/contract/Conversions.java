package io.actormesh.runtime.contract;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The conversions that apply to the types of one contract.
 *
 * @param builtIn whether JDK types, JSON trees and Protocol Buffers messages are converted too
 */
record Conversions(List<TypeConversion> registered, boolean builtIn) {

  static final Conversions NONE = new Conversions(List.of(), false);

  /** Returns the conversion of a declared type. One for the exact type takes precedence. */
  Optional<TypeConversion> of(Class<?> type) {
    return registered.stream()
        .filter(
            each -> each.type == type || (each.coversSubtypes && each.type.isAssignableFrom(type)))
        .min(Comparator.comparing(each -> each.type != type))
        .or(() -> builtIn ? builtInOf(type) : Optional.empty());
  }

  // The libraries are optional, so their classes are recognized by name.
  private static Optional<TypeConversion> builtInOf(Class<?> type) {
    if (type == FormFile.class) {
      return Optional.of(FileForms.CONVERSION);
    }
    if (Scalars.NAMES.containsKey(type)
        || Containers.kindOf(type).isPresent()
        || type == ActorRef.class
        || type == StatusReply.class
        || PlainClasses.isSupported(type)) {
      return Optional.empty();
    }
    if (isProtobufMessage(type)) {
      return Optional.of(ProtobufForms.ofMessage(type));
    }
    if (type.getName().equals("com.google.protobuf.ByteString")) {
      return Optional.of(ProtobufForms.BYTES);
    }
    return extendsClass(type, "com.fasterxml.jackson.databind.JsonNode")
        ? Optional.of(JsonTreeForms.ofTree(type))
        : JdkForms.of(type);
  }

  static boolean isProtobufMessage(Class<?> type) {
    return PlainClasses.isConcrete(type)
        && extendsClass(type, "com.google.protobuf.AbstractMessageLite")
        && !type.getName().equals("com.google.protobuf.DynamicMessage");
  }

  private static boolean extendsClass(@Nullable Class<?> type, String name) {
    return type != null
        && (type.getName().equals(name) || extendsClass(type.getSuperclass(), name));
  }
}
