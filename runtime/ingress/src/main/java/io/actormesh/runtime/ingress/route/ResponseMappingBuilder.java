package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ReplyStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates the response options of one route and creates its {@link ResponseMapping}. */
final class ResponseMappingBuilder {

  private final RouteMethod method;
  private final Operation<?> operation;
  private final RouteDeclaration declared;
  private final ContractFindings findings;

  /** Selects the message components that the route binds by name. */
  private final Predicate<String> bound;

  ResponseMappingBuilder(
      RouteMethod method,
      Operation<?> operation,
      RouteDeclaration declared,
      Predicate<String> bound,
      ContractFindings findings) {
    this.bound = bound;
    this.method = method;
    this.operation = operation;
    this.declared = declared;
    this.findings = findings;
  }

  /** Returns the mapping, which must not be used if this method has added findings. */
  ResponseMapping build() {
    int errorStatus = errorStatus();
    ResponseHeaderBinding headers =
        new ResponseHeaderBinding(method, operation, declared, bound, findings);
    if (operation.streamsReply()) {
      return streamed(headers, errorStatus);
    }
    if (!declared.mapsReplies() && !headers.varies()) {
      return new ResponseMapping(List.of(), null, null, errorStatus);
    }
    Optional<ValuePath> content = declared.notFoundIfEmpty() ? content() : Optional.empty();
    List<ResponseCase> cases = new ArrayList<>();
    if (content.isPresent()) {
      cases.add(new ResponseCase(ResponseCase.EMPTY, 404, Optional.empty(), List.of()));
    }
    ResponseCase standard = ResponseCase.of(operation);
    Optional<ResponseContent> selected = body(standard.body(), headers);
    Optional<Shape> body =
        selected
            .map(ResponseContent::shape)
            .or(() -> content.map(ValuePath::shape))
            .or(standard::body);
    List<CompositeShape> members =
        selected.isEmpty() && body.orElse(null) instanceof UnionShape union
            ? union.members().stream().map(UnionShape.Member::shape).toList()
            : List.of();
    cases.addAll(cases(body, members, standard.status()));
    return new ResponseMapping(
        headers.bind(cases, members), content.orElse(null), selected.orElse(null), errorStatus);
  }

  /** Returns the mapping of a streamed reply, which has one case if the stream is a file. */
  private ResponseMapping streamed(ResponseHeaderBinding headers, int errorStatus) {
    if (declared.content().mediaType().isEmpty() || declared.notFoundIfEmpty()) {
      if (declared.mapsReplies()) {
        findings.add(
            "status(), notFoundIfEmpty() and responseHeader() are not supported for a streamed reply",
            "Remove these options. Use StatusReply.error and errorStatus() to reject a request. To send a file with a status and headers, add produces()");
      }
      return new ResponseMapping(List.of(), null, null, errorStatus);
    }
    Optional<ResponseContent> file = body(operation.replyElement(), headers);
    if (file.filter(each -> each.kind() == ResponseContent.Kind.JSON).isPresent()) {
      findings.add(
          "produces: the elements of the stream are neither text nor bytes",
          "Stream String or byte[], or select such a component with responseBody()");
    }
    List<ResponseCase> cases = cases(file.map(ResponseContent::shape), List.of(), 200);
    return new ResponseMapping(
        headers.bind(cases, List.of()), null, file.orElse(null), errorStatus);
  }

  private Optional<ResponseContent> body(Optional<Shape> reply, ResponseHeaderBinding headers) {
    if (!declared.content().isDeclared()) {
      return Optional.empty();
    }
    if (reply.isEmpty()) {
      findings.add(
          "responseBody(), produces() and attachment() need a reply with a value",
          "Remove these options");
      return Optional.empty();
    }
    List<String> selected =
        declared
            .content()
            .component()
            .or(declared::replyComponent)
            .map(path -> List.of(path.split("\\.", -1)))
            .orElse(List.of());
    return ResponseContent.of(
        reply.get(), selected, declared.content(), headers::resolve, findings);
  }

  private int errorStatus() {
    if (declared.errorStatus().isEmpty()) {
      return ResponseMapping.DEFAULT.errorStatus();
    }
    int status = declared.errorStatus().get();
    ResponseStatuses.check("errorStatus(" + status + ")", status, 400, 499, method, findings);
    if (operation.replyKind() != ReplyKind.STATUS) {
      findings.add(
          "errorStatus() is declared, but " + operation.message() + " has no StatusReply",
          "Declare the reply reference as ActorRef<StatusReply<T>>, or use status(type, status)");
    }
    return status;
  }

  /** Returns the path to the value that can be empty, or adds a finding and returns empty. */
  private Optional<ValuePath> content() {
    Shape reply = operation.reply().orElse(null);
    List<String> candidates =
        reply instanceof CompositeShape composite
            ? composite.components().stream()
                .filter(ResponseMappingBuilder::isOptional)
                .map(Component::name)
                .filter(ValuePath.names(composite)::contains)
                .toList()
            : List.of();
    Optional<String> component = declared.replyComponent();
    boolean valid = component.map(candidates::contains).orElse(reply instanceof Shape.Maybe);
    if (reply != null && valid) {
      return ValuePath.inReply(reply, component.stream().toList());
    }
    findings.add(
        component
            .map(
                name ->
                    "notFoundIfEmpty: '"
                        + name
                        + "' is not an optional component of the reply, or is hidden from JSON")
            .orElse("notFoundIfEmpty: the reply is not an Optional"),
        candidates.isEmpty()
            ? "Call notFoundIfEmpty() for an Optional reply, or status(type, 404) for a reply type"
            : "Pass one of " + candidates);
    return Optional.empty();
  }

  private static boolean isOptional(Component component) {
    Shape shape = component.shape();
    boolean collection = shape instanceof Shape.Items || shape instanceof Shape.Entries;
    return !component.required() && !collection && !shape.rawType().isPrimitive();
  }

  private List<ResponseCase> cases(
      Optional<Shape> body, List<CompositeShape> members, int defaultStatus) {
    declared
        .status()
        .ifPresent(s -> ResponseStatuses.check("status(" + s + ")", s, 200, 399, method, findings));
    int success = declared.status().orElse(defaultStatus);
    Map<CompositeShape, Integer> statuses = new HashMap<>();
    declared.replyStatuses().forEach(status -> addStatus(status, members, statuses));
    if (members.isEmpty()) {
      return List.of(new ResponseCase(ResponseCase.ANY, success, body, List.of()));
    }
    if (declared.status().isPresent() && statuses.size() == members.size()) {
      findings.add(
          "status(" + success + ") has no effect because every reply type has its own status",
          "Remove status(" + success + ")");
    }
    List<ResponseCase> cases = new ArrayList<>();
    for (CompositeShape member : members) {
      Optional<Shape> fields =
          ValuePath.names(member).isEmpty() && !ValueMapping.of(member).annotated()
              ? Optional.empty()
              : Optional.of(member);
      int status = statuses.getOrDefault(member, success);
      cases.add(
          new ResponseCase(
              member.rawType(), status, statuses.isEmpty() ? body : fields, List.of()));
    }
    return cases;
  }

  private void addStatus(
      ReplyStatus reply, List<CompositeShape> members, Map<CompositeShape, Integer> statuses) {
    String option = "status(" + reply.type().getSimpleName() + ".class, " + reply.status() + ")";
    ResponseStatuses.check(option, reply.status(), 200, 499, method, findings);
    for (CompositeShape member : subtypes(option, reply.type(), members, findings)) {
      if (statuses.put(member, reply.status()) != null) {
        findings.add(
            "reply type " + member + " has more than one status",
            "Declare one status for each reply type");
      }
    }
  }

  /** Returns the members that are subtypes of a type, and adds a finding if there are none. */
  static List<CompositeShape> subtypes(
      String option, Class<?> type, List<CompositeShape> members, ContractFindings findings) {
    List<CompositeShape> found =
        members.stream().filter(member -> type.isAssignableFrom(member.rawType())).toList();
    if (found.isEmpty()) {
      findings.add(
          option + ": " + type.getSimpleName() + " is not one of several reply types",
          members.isEmpty()
              ? "Omit the type or, if the reply is an Optional, add notFoundIfEmpty()"
              : "Use one of " + members);
    }
    return found;
  }
}
