package io.actormesh.runtime.contract;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A reader that derives the operations of a contract from its protocol. */
final class ProtocolReader<C> {
  private final String service;
  private final Class<C> protocol;
  private final Map<Class<?>, OperationBuilder> settings;
  private final ContractTypes types;
  private final ContractFindings findings;
  private final Subtypes subtypes;
  private final ShapeReader shapes;
  private final StreamReader streams;
  private final ReplyReader replies;

  ProtocolReader(
      String service,
      Class<C> protocol,
      Map<Class<?>, OperationBuilder> settings,
      ContractTypes types,
      boolean annotatedSubtypes,
      ContractFindings findings) {
    this.service = service;
    this.protocol = protocol;
    this.settings = settings;
    this.types = types;
    this.findings = findings;
    this.subtypes = new Subtypes(List.of(protocol), types.included(), annotatedSubtypes);
    this.shapes = new ShapeReader(service, subtypes, types, findings);
    this.streams = new StreamReader(shapes, findings);
    this.replies = new ReplyReader(this::readReply, streams, findings);
  }

  List<Operation<C>> read() {
    if (!PlainClasses.isSupported(protocol)) {
      findings.add(
          protocol.getSimpleName(),
          "the type cannot be a protocol",
          "declare an interface, and implement it with one record or class for each message");
      return List.of();
    }
    Set<Class<?>> messages = new LinkedHashSet<>(subtypes.messagesOf(protocol, types.internal()));
    checkSettings(messages);
    List<Operation<C>> operations = new ArrayList<>();
    for (Class<?> message : messages) {
      findings
          .withAlternative(internalAdvice(message), () -> readOperation(message))
          .ifPresent(operations::add);
    }
    Map<String, CompositeShape> errors = readErrors();
    operations.forEach(operation -> operation.declareErrors(errors));
    shapes.checkRecursion();
    operations.forEach(operation -> FileForms.check(operation, findings));
    errors.values().forEach(error -> FileForms.checkStored(error, findings));
    checkNames(operations);
    FormerNameRules.checkMessages(service, operations, findings);
    checkListedTypes();
    if (messages.isEmpty()) {
      findings.add(
          protocol.getSimpleName(),
          "the protocol has no operations",
          "add a message type that implements it and is not private; list types that are declared"
              + " in other files with including(...)");
    }
    markReplyTypes(operations);
    return operations;
  }

  /**
   * Returns the advice for a message that cannot be carried. Protocols that were not written as
   * contracts often contain adapter messages.
   */
  private String internalAdvice(Class<?> message) {
    return protocol.isSealed() && message.isRecord()
        ? ""
        : "if no other service sends "
            + message.getSimpleName()
            + ", declare it with internal("
            + message.getSimpleName()
            + ".class)";
  }

  private Optional<Operation<C>> readOperation(Class<?> type) {
    Class<? extends C> message = type.asSubclass(protocol);
    OperationBuilder builder = settings.getOrDefault(message, new OperationBuilder());
    OperationSettings operationSettings = builder.settingsFor(message, findings);
    if (!checkDeclaration(message)) {
      return Optional.empty();
    }
    TypeLayout layout = shapes.layoutOf(message);
    List<Property> properties = layout.properties();
    SuppliedComponents supplied =
        new SuppliedComponents(
            replies.indexIn(message, properties, builder), streams.indexIn(message, properties));
    Optional<Operation.Reply> reply = replies.read(message, properties, supplied.reply());
    Optional<Operation.Argument> argument = streams.readArgument(message, properties, supplied);
    CompositeShape shape = shapes.readMessage(message, layout, supplied);
    Optional<Operation<C>> operation =
        reply.map(
            replySpec -> new Operation<>(message, shape, replySpec, argument, operationSettings));
    operation.ifPresent(each -> DeduplicationRules.check(each, findings));
    return operation;
  }

  /**
   * Reads a reply type. If it is an actor's protocol, its private messages can contain any type.
   */
  private Optional<Shape> readReply(Type type, String location) {
    if (type instanceof Class<?> raw
        && raw.getTypeParameters().length == 0
        && shapes.isUnion(raw)) {
      List<Class<?>> visible = subtypes.messagesOf(raw, types.internal());
      List<Class<?>> members = new ArrayList<>(subtypes.of(raw));
      if (!visible.isEmpty()
          && members.removeIf(member -> !visible.contains(member) && !canCarry(member))) {
        return Optional.of(shapes.readUnionOf(raw, members, location));
      }
    }
    return shapes.readReply(type, location);
  }

  private boolean canCarry(Class<?> type) {
    ContractFindings problems = new ContractFindings();
    var unused = new ShapeReader("", subtypes, types, problems).readReply(type, "");
    return problems.isEmpty();
  }

  private Map<String, CompositeShape> readErrors() {
    Map<String, CompositeShape> errors = new HashMap<>();
    for (Class<?> type :
        types.errors().stream().flatMap(each -> subtypes.of(each).stream()).distinct().toList()) {
      CompositeShape shape =
          shapes.readMessage(type, new ErrorLayout(type), SuppliedComponents.EMPTY);
      if (errors.put(WireNames.kebab(type.getSimpleName()), shape) != null) {
        findings.add(type.getName(), "another error type has the same name", "rename one of them");
      }
      if (Shapes.hasReference(shape)) {
        findings.add(
            type.getName(),
            "an error type cannot contain an ActorRef",
            "declare the field transient");
      }
    }
    return Map.copyOf(errors);
  }

  private boolean checkDeclaration(Class<?> message) {
    String name = message.getSimpleName();
    if (!PlainClasses.isSupported(message)) {
      UnsupportedType.report(message, name, findings);
      return false;
    }
    if (message.getTypeParameters().length > 0) {
      findings.add(
          name, "the message type has type parameters", "use concrete types for its components");
      return false;
    }
    return true;
  }

  /**
   * Marks the one-way messages that are also reply types. Actors implement their protocol with a
   * reply type in order to receive it, not to offer it to HTTP clients. Settings for the operation
   * show that it is intended.
   */
  private void markReplyTypes(List<Operation<C>> operations) {
    List<Class<?>> replyTypes =
        operations.stream()
            .flatMap(operation -> operation.reply().stream())
            .<Class<?>>map(Shape::rawType)
            .filter(type -> type != protocol)
            .toList();
    operations.stream()
        .filter(operation -> operation.oneWay() && !settings.containsKey(operation.messageType()))
        .filter(
            operation ->
                replyTypes.stream()
                    .anyMatch(type -> type.isAssignableFrom(operation.messageType())))
        .forEach(Operation::markReplyType);
  }

  private void checkListedTypes() {
    types.included().stream()
        .filter(type -> !subtypes.wasReached(type))
        .forEach(
            type ->
                findings.add(
                    type.getSimpleName(),
                    "the type is listed in including(...), but is not a subtype of the protocol or"
                        + " of a type that the protocol uses",
                    "remove it from including(...)"));
    types.excludedFromReferences().stream()
        .filter(type -> !shapes.isSentToReference(type))
        .forEach(
            type ->
                findings.add(
                    type.getSimpleName(),
                    "the type is listed in excludeFromReferences(...), but no ActorRef of the"
                        + " contract accepts it",
                    "remove it from excludeFromReferences(...)"));
  }

  private void checkSettings(Set<Class<?>> messages) {
    for (Class<?> configured : settings.keySet()) {
      if (!messages.contains(configured)) {
        findings.add(
            configured.getSimpleName(),
            "the type has operation settings but is not an operation of "
                + protocol.getSimpleName(),
            "remove operation(" + configured.getSimpleName() + ".class, …)");
      }
    }
  }

  private void checkNames(List<Operation<C>> operations) {
    Map<String, Operation<C>> byName = new HashMap<>();
    for (Operation<C> operation : operations) {
      @Nullable Operation<C> other = byName.put(operation.name(), operation);
      if (other != null) {
        String name = operation.messageType().getSimpleName();
        findings.add(
            name,
            "operation name '"
                + operation.name()
                + "' is already used by "
                + other.messageType().getName(),
            "rename one of them with operation(" + name + ".class, op -> op.named(\"…\"))");
      }
    }
  }
}
