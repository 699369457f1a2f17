package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.JsonText;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the form or the raw body of one route. */
final class RequestContentCheck {
  private static final Pattern MEDIA_RANGE =
      Pattern.compile("\\*/\\*|[a-z0-9][a-z0-9!#$&^_.+-]*/(\\*|[a-z0-9][a-z0-9!#$&^_.+-]*)");

  private final Operation<?> operation;
  private final ContractFindings findings;

  RequestContentCheck(Operation<?> operation, ContractFindings findings) {
    this.operation = operation;
    this.findings = findings;
  }

  /**
   * Adds the problems of a declaration to the findings.
   *
   * @param fields the components that a form supplies
   */
  void check(RouteMethod method, RequestContent content, List<String> fields) {
    String option = content.isForm() ? "form()" : "rawBody()";
    if (!method.takesBody()) {
      findings.add(
          option + " is declared, but a " + method + " request has no body",
          "Use post, put or patch");
    }
    if (operation
        .argumentElement()
        .filter(element -> element.rawType() != byte[].class)
        .isPresent()) {
      findings.add(
          option + " is declared, but the elements of the operation's stream are not byte[]",
          "Declare the stream as Source<byte[], NotUsed>");
    }
    if (content.maxBytes().isPresent()
        && (!operation.streamsArgument() || content.maxBytes().getAsLong() < 1)) {
      findings.add(
          "maxBody("
              + content.maxBytes().getAsLong()
              + ") needs a positive size and a streamed file",
          "Declare the file as Source<byte[], NotUsed>, or raise ingress.max-body instead");
    }
    content.raw().ifPresent(component -> checkRaw(component, content));
    fields.forEach(this::checkField);
    Set<String> files =
        new TreeSet<>(
            content.raw().map(List::of).orElse(fields.stream().filter(this::isBytes).toList()));
    operation.argumentName().ifPresent(files::add);
    Stream.concat(content.fileNames().keySet().stream(), content.fileTypes().keySet().stream())
        .filter(file -> !files.contains(file))
        .distinct()
        .forEach(
            file ->
                findings.add(
                    "'" + file + "' is not a file of the request",
                    "Pass one of " + files + " to fileName() and fileType()"));
  }

  private void checkRaw(String component, RequestContent content) {
    if (operation.streamsArgument()
        ? !operation.argumentName().orElseThrow().equals(component)
        : !isBytes(component)
            && shapeOf(component)
                .filter(shape -> JsonText.carried(shape).rawType() == String.class)
                .isEmpty()) {
      findings.add(
          "rawBody: '" + component + "' cannot receive the body",
          operation
              .argumentName()
              .map(name -> "Pass the stream '" + name + "'")
              .orElse("Pass a component of type byte[], String or Source<byte[], NotUsed>"));
    }
    if (content.mediaTypes().isEmpty()
        || !content.mediaTypes().stream().allMatch(MEDIA_RANGE.asMatchPredicate())) {
      findings.add(
          "rawBody: invalid media types " + content.mediaTypes(),
          "Pass at least one type without parameters, such as image/png, image/* or */*");
    }
    if (!content.fileNames().isEmpty()) {
      findings.add(
          "fileName() is declared, but a raw body has no name",
          "Use form(), or put the name into the path");
    }
  }

  private void checkField(String component) {
    Shape shape = shapeOf(component).orElseThrow();
    if (!RequestContent.isBytes(shape)
        && !RouteBinding.isText(shape instanceof Shape.Items items ? items.element() : shape)) {
      findings.add(
          "component '" + component + "' has a type that is not supported in a form",
          "Change it to a scalar, a list of scalars, byte[] or Source<byte[], NotUsed>");
    }
  }

  private boolean isBytes(String component) {
    return shapeOf(component).filter(RequestContent::isBytes).isPresent();
  }

  private Optional<Shape> shapeOf(String component) {
    int index = ValuePath.indexOf(operation.message(), component);
    return index < 0
        ? Optional.empty()
        : Optional.of(operation.message().components().get(index).shape());
  }
}
