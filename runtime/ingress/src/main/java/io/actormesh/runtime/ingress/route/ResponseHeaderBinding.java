package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ResponseHeader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Validates the response headers of one route and adds them to its responses. */
final class ResponseHeaderBinding {

  private final Operation<?> operation;
  private final RouteDeclaration declared;
  private final ContractFindings findings;

  /** Selects the message components that the route binds by name. */
  private final Predicate<String> bound;

  /** The request headers that caches must include in the key of a response. */
  private final List<String> vary;

  ResponseHeaderBinding(
      RouteMethod method,
      Operation<?> operation,
      RouteDeclaration declared,
      Predicate<String> bound,
      ContractFindings findings) {
    this.bound = bound;
    this.operation = operation;
    this.declared = declared;
    this.findings = findings;
    // Caches evaluate preconditions such as If-None-Match themselves.
    this.vary =
        declared.request().headers().stream()
            .filter(header -> !isOffset(header))
            .map(header -> header.cookie() ? "Cookie" : header.name())
            .filter(name -> method == RouteMethod.GET && !name.regionMatches(true, 0, "If-", 0, 3))
            .distinct()
            .toList();
  }

  private boolean isOffset(HeaderParameter header) {
    return !header.cookie()
        && header.name().equalsIgnoreCase("Range")
        && RangeSupport.isOffset(operation, header.component());
  }

  /** Returns whether the responses need a {@code Vary} header. */
  boolean varies() {
    return !vary.isEmpty();
  }

  /**
   * Returns the responses with their headers.
   *
   * @param members the members of the reply's union, or an empty list if it is not a union
   */
  List<ResponseCase> bind(List<ResponseCase> responses, List<CompositeShape> members) {
    List<ResponseCase> cases = new ArrayList<>(responses);
    declared.responseHeaders().forEach(header -> add(header, cases, members));
    if (varies()) {
      HeaderTemplate header = HeaderTemplate.constant("Vary", String.join(", ", vary));
      cases.replaceAll(response -> response.withHeader(header));
    }
    cases.stream()
        .filter(c -> ResponseStatuses.requiresLocation(c.status()) && !c.hasHeader("Location"))
        .map(ResponseCase::status)
        .distinct()
        .forEach(
            status ->
                findings.add(
                    "the redirect with status " + status + " has no Location header",
                    "Add responseHeader(\"Location\", template)"));
    return cases;
  }

  /** Adds the header to each matching response whose reply has the components that it refers to. */
  private void add(ResponseHeader header, List<ResponseCase> cases, List<CompositeShape> members) {
    String name = header.name();
    String label = "response header '" + name + "'";
    if (!name.equalsIgnoreCase("Content-Length") || !operation.streamsReply()) {
      HeaderNames.checkResponse(name, findings);
    } else if (!header.template().matches("\\d{1,18}|\\{[^{}]*}")) {
      findings.add(label + " is not a length", "Use one placeholder, such as {reply.size}");
    }
    if (name.equalsIgnoreCase("Content-Disposition") && declared.content().fileName().isPresent()) {
      findings.add(label + " is also set by attachment()", "Keep one declaration");
    }
    Class<?> type = header.type().orElse(null);
    if (!HeaderTemplate.checkSyntax(name, header.template(), findings)
        || (type != null
            && ResponseMappingBuilder.subtypes(label, type, members, findings).isEmpty())) {
      return;
    }
    Set<String> available = new LinkedHashSet<>();
    boolean hasKey = declared.request().entityKey().isPresent();
    boolean matched = false;
    boolean added = false;
    boolean repeated = false;
    for (int i = 0; i < cases.size(); i++) {
      ResponseCase response = cases.get(i);
      if (appliesTo(header, response)) {
        matched = true;
        Optional<Shape> reply = reply(response, members);
        reply.ifPresent(shape -> available.addAll(placeholders("reply", shape)));
        Optional<HeaderTemplate> template =
            HeaderTemplate.resolve(
                name, header.template(), hasKey, operation.message(), bound, reply);
        if (template.isPresent()) {
          added = true;
          repeated |= response.hasHeader(name) && !HeaderNames.isRepeatable(name);
          cases.set(i, response.withHeader(template.get()));
        }
      }
    }
    if (repeated) {
      findings.add(label + " is declared more than once for a response", "Keep one declaration");
    } else if (!matched) {
      findings.add(
          label + " has no effect because no reply has a status below 400",
          "Use responseHeader(type, name, template)");
    } else if (!added) {
      available.addAll(placeholders("request", operation.message()));
      findings.add(
          label
              + ": a placeholder in '"
              + header.template()
              + "' does not refer to a scalar value, or refers to a field that is hidden from JSON",
          "Use a string, number, enum or other scalar in "
              + available
              + (hasKey ? ", or {key}" : ". {key} requires entityKey()"));
    }
  }

  /** Returns the template of a header that an option sets, or adds a finding. */
  Optional<HeaderTemplate> resolve(String name, String text) {
    if (!HeaderTemplate.checkSyntax(name, text, findings)) {
      return Optional.empty();
    }
    Optional<Shape> reply = operation.replyElement().or(operation::reply);
    Optional<HeaderTemplate> template =
        HeaderTemplate.resolve(
            name,
            text,
            declared.request().entityKey().isPresent(),
            operation.message(),
            bound,
            reply);
    if (template.isEmpty()) {
      List<String> available = new ArrayList<>(placeholders("request", operation.message()));
      reply.ifPresent(shape -> available.addAll(placeholders("reply", shape)));
      findings.add(
          "a placeholder in '" + text + "' does not refer to a scalar value",
          "Use a string or another scalar in " + available);
    }
    return template;
  }

  private static boolean appliesTo(ResponseHeader header, ResponseCase response) {
    return response.type() != ResponseCase.EMPTY
        && header
            .type()
            .map(type -> type.isAssignableFrom(response.type()))
            .orElse(response.status() < 400);
  }

  /** Returns the shape that {@code {reply}} refers to in the headers of a response. */
  private Optional<Shape> reply(ResponseCase response, List<CompositeShape> members) {
    return members.stream()
        .filter(m -> m.rawType() == response.type() && declared.replyComponent().isEmpty())
        .<Shape>map(member -> member)
        .findFirst()
        .or(operation::replyElement)
        .or(operation::reply);
  }

  private static List<String> placeholders(String root, Shape shape) {
    return JsonText.formatter(shape).isPresent()
        ? List.of(root)
        : ValuePath.names(shape).stream().map(name -> root + "." + name).toList();
  }
}
