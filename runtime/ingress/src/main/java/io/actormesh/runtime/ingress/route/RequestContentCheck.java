package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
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
    content.raw().ifPresent(component -> checkRaw(component, content));
    fields.forEach(this::checkField);
    List<String> supplied = content.raw().map(List::of).orElse(fields);
    if (content.maxBytes().isPresent()
        && (content.maxBytes().getAsLong() < 1
            || !(operation.streamsArgument() || supplied.stream().anyMatch(this::isFile)))) {
      findings.add(
          "maxBody(" + content.maxBytes().getAsLong() + ") needs a positive size and a file",
          "Declare the file as FormFile, or raise ingress.max-body instead");
    }
    Set<String> files =
        new TreeSet<>(content.isForm() ? fields.stream().filter(this::isFile).toList() : supplied);
    operation.argumentName().ifPresent(files::add);
    Stream.concat(content.fileNames().keySet().stream(), content.fileTypes().keySet().stream())
        .distinct()
        .forEach(file -> checkDescribed(file, files));
  }

  private void checkDescribed(String file, Set<String> files) {
    if (!files.contains(file)) {
      findings.add(
          "'" + file + "' is not a file of the request",
          "Pass one of " + files + " to fileName() and fileType()");
    } else if (shapeOf(file).filter(shape -> FieldKind.of(shape) == FieldKind.FILE).isPresent()) {
      findings.add(
          "'" + file + "' is a FormFile, which has its own name and media type",
          "Remove fileName() and fileType(), and call name() and mediaType() of the file");
    }
  }

  private void checkRaw(String component, RequestContent content) {
    if (operation.streamsArgument()
        ? !operation.argumentName().orElseThrow().equals(component)
        : shapeOf(component).filter(RequestContentCheck::takesRawBody).isEmpty()) {
      findings.add(
          "rawBody: '" + component + "' cannot receive the body",
          operation
              .argumentName()
              .map(name -> "Pass the stream '" + name + "'")
              .orElse(
                  "Pass a component of type FormFile, byte[], String or Source<byte[], NotUsed>"));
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

  private static boolean takesRawBody(Shape shape) {
    return !FieldKind.isRepeated(shape)
        && (FieldKind.of(shape).isFile() || JsonText.carried(shape).rawType() == String.class);
  }

  private void checkField(String component) {
    Shape shape = shapeOf(component).orElseThrow();
    if (FieldKind.of(shape) == FieldKind.BYTES && FieldKind.isRepeated(shape)) {
      findings.add(
          "component '" + component + "' has a type that is not supported in a form",
          "Change it to List<FormFile>");
    }
  }

  private boolean isFile(String component) {
    return shapeOf(component).filter(shape -> FieldKind.of(shape).isFile()).isPresent();
  }

  private Optional<Shape> shapeOf(String component) {
    int index = ValuePath.indexOf(operation.message(), component);
    return index < 0
        ? Optional.empty()
        : Optional.of(operation.message().components().get(index).shape());
  }
}
