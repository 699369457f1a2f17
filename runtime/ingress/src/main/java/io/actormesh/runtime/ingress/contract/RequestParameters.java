package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.route.PathText;
import io.actormesh.runtime.ingress.route.QueryForms;
import io.actormesh.runtime.ingress.route.QueryNames;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Reads the parameters, headers, cookies and form fields that routes bind. Thread-safe. */
final class RequestParameters {

  private final List<String> ignoredParameters;
  private final UnknownFormFields unknownFields;

  RequestParameters(IngressSettings settings) {
    List<String> ignored = new ArrayList<>(settings.http().ignoredQueryParameters());
    settings.security().auth().browser().queryParameter().ifPresent(ignored::add);
    if (settings.http().ignoresUnknownInput()) {
      ignored.add("*");
    }
    this.ignoredParameters = List.copyOf(ignored);
    this.unknownFields = new UnknownFormFields(settings.http());
  }

  /**
   * Returns the values of the parameters, keyed by the name of the message component.
   *
   * @param query the components that the query may supply; components that are bound to a header or
   *     cookie are never accepted
   * @param values the values of the path parameters, in order
   * @throws InvalidRequestException if the query contains a parameter that is not accepted
   */
  Map<String, List<String>> read(
      Route<?> route, Set<String> query, List<String> values, HttpRequest request) {
    Optional<String> rawQuery = request.getUri().rawQueryString();
    RequestMapping mapping = route.request();
    QueryNames names = route.queryNames();
    if (values.isEmpty()
        && rawQuery.isEmpty()
        && mapping.headers().isEmpty()
        && names.areJavaNames()) {
      return Map.of();
    }
    Set<String> accepted = names.accepted(query);
    Map<String, List<String>> received =
        QueryForms.read(PathText.query(rawQuery.orElse("")), accepted, ignoredParameters);
    for (String name : received.keySet()) {
      if (!accepted.contains(name) || mapping.bindsToHeader(names.component(name))) {
        throw new InvalidRequestException(
            ProblemDetails.of(
                FailureCode.BAD_REQUEST, unknownParameterMessage(route, query, name)));
      }
    }
    Map<String, List<String>> parameters = names.byComponent(received);
    splitLists(mapping, parameters);
    for (int i = 0; i < values.size(); i++) {
      String name = route.parameters().get(i);
      if (!mapping.isKeyOnly(name, route.operation().message())) {
        parameters.put(name, List.of(values.get(i)));
      }
    }
    mapping.readHeaders(request, route.operation().message(), parameters);
    return parameters;
  }

  /**
   * Returns the fields of a form, keyed by the name of the message component.
   *
   * @throws InvalidRequestException if the form has a field that is not accepted
   */
  Map<String, List<String>> readForm(
      Route<?> route, BodyValues body, Map<String, List<String>> parameters) {
    QueryNames names = route.queryNames();
    Set<String> accepted = names.accepted(route.formFields());
    Map<String, List<String>> received =
        QueryForms.readFields(body.fields, accepted, ignoredParameters);
    for (String name : received.keySet()) {
      if (!accepted.contains(name)) {
        unknownFields.check(route, body, parameters, name);
      }
    }
    received.keySet().retainAll(accepted);
    Map<String, List<String>> fields = names.renamed(received);
    splitLists(route.request(), fields);
    for (String name : route.formFields()) {
      List<String> values =
          FormControls.values(route.component(name), fields.getOrDefault(name, List.of()));
      if (values.isEmpty()) {
        fields.remove(name);
      } else {
        fields.put(name, values);
      }
    }
    return fields;
  }

  boolean ignoresField(
      Route<?> route, BodyValues body, Map<String, List<String>> parameters, String name) {
    if (body.isKnown(name)) {
      return false;
    }
    Set<String> accepted = route.queryNames().accepted(route.formFields());
    if (!accepted.contains(name)
        && !QueryForms.readFields(Map.of(name, List.of()), accepted, ignoredParameters).isEmpty()) {
      unknownFields.check(route, body, parameters, name);
    }
    return true;
  }

  private static void splitLists(RequestMapping mapping, Map<String, List<String>> parameters) {
    for (String list : mapping.commaSeparated()) {
      parameters.computeIfPresent(
          list,
          (name, values) ->
              values.stream()
                  .filter(value -> !value.isEmpty())
                  .flatMap(value -> Stream.of(value.split(",", -1)))
                  .toList());
    }
  }

  private static String unknownParameterMessage(Route<?> route, Set<String> query, String name) {
    List<String> accepted =
        query.stream()
            .filter(
                other -> route.queryNames().binds(other) && !route.request().bindsToHeader(other))
            .map(route.queryNames()::jsonName)
            .sorted()
            .toList();
    return "Unknown query parameter '"
        + name
        + "'. "
        + route.label()
        + (accepted.isEmpty()
            ? " accepts no query parameters."
            : " accepts " + String.join(", ", accepted) + ".");
  }
}
