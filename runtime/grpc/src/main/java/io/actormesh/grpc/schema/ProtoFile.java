package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The declarations of a service's {@code .proto} file. It contains only the types and fields that
 * occur in a request or a reply. Immutable.
 */
final class ProtoFile {
  private static final Set<String> JAVA_KEYWORDS =
      Set.of(
          ("abstract assert boolean break byte case catch char class const continue default do"
                  + " double else enum extends false final finally float for goto if implements"
                  + " import instanceof int interface java long native new null package private"
                  + " protected public return short static strictfp super switch synchronized"
                  + " this throw throws transient true try void volatile while")
              .split(" "));

  private final ServiceContract<?> contract;
  private final String baseName;
  private final boolean requiresKey;
  private final List<OperationSchema<?>> methods;
  private final Set<NamedType> inRequests = new HashSet<>();
  private final Set<NamedType> inReplies = new HashSet<>();
  private final Set<NamedType> used = new LinkedHashSet<>();

  ProtoFile(
      ServiceContract<?> contract,
      List<? extends OperationSchema<?>> methods,
      boolean requiresKey) {
    this.contract = contract;
    this.baseName = baseName(contract);
    this.requiresKey = requiresKey;
    this.methods = List.copyOf(methods);
    for (OperationSchema<?> method : methods) {
      collect(method.request(), inRequests, ProtoField::input);
      collect(method.reply(), inReplies, ProtoField::output);
    }
    UniqueNames.assign(serviceName(), types());
  }

  /** Returns the fully qualified name of a contract's service. */
  static String fullName(ServiceContract<?> contract) {
    return baseName(contract) + ".v1." + Identifiers.ofWireName(contract.name());
  }

  private static String baseName(ServiceContract<?> contract) {
    return contract.name().replace('-', '_');
  }

  private void collect(ProtoType type, Set<NamedType> found, Predicate<ProtoField> visible) {
    if (type instanceof NamedType named && found.add(named)) {
      used.add(named);
      if (type instanceof MessageType message) {
        message.fields().stream()
            .filter(visible)
            .forEach(field -> collect(field.codec().type(), found, visible));
      }
    }
  }

  ServiceContract<?> contract() {
    return contract;
  }

  boolean requiresKey() {
    return requiresKey;
  }

  String name() {
    return baseName + "/v1/" + baseName + ".proto";
  }

  String packageName() {
    return baseName + ".v1";
  }

  /** Returns the package of generated Java classes. Protoc does not escape keywords in it. */
  String javaPackage() {
    return baseName + (JAVA_KEYWORDS.contains(baseName) ? "_" : "") + ".v1";
  }

  String serviceName() {
    return Identifiers.ofWireName(contract.name());
  }

  List<OperationSchema<?>> methods() {
    return methods;
  }

  List<String> imports() {
    return used.stream()
        .filter(NamedType::isWellKnown)
        .map(WellKnownTypes::fileOf)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the messages and enums that the file declares, in the order of their first use. */
  List<NamedType> types() {
    return used.stream().filter(type -> !type.isWellKnown()).toList();
  }

  List<ProtoField> fields(MessageType message) {
    return message.fields().stream()
        .filter(field -> isInput(message, field) || isOutput(message, field))
        .toList();
  }

  /** Returns whether the message occurs in both directions, but the field in only one. */
  boolean isOneDirectional(MessageType message, ProtoField field) {
    return inRequests.contains(message)
        && inReplies.contains(message)
        && field.input() != field.output();
  }

  private boolean isInput(MessageType message, ProtoField field) {
    return field.input() && inRequests.contains(message);
  }

  private boolean isOutput(MessageType message, ProtoField field) {
    return field.output() && inReplies.contains(message);
  }

  /** Returns the fully qualified name of a type, without a leading dot. */
  String fullName(NamedType type) {
    return type.isWellKnown() ? type.name() : packageName() + "." + type.name();
  }

  /** Returns whether a field is declared as {@code optional}. */
  static boolean isOptional(MessageType message, ProtoField field) {
    return !(message instanceof OneofType)
        && field.codec() instanceof SingularField singular
        && singular.explicit();
  }
}
