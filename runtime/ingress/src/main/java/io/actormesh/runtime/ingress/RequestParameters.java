package io.actormesh.runtime.ingress;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.PathText;
import io.actormesh.runtime.ingress.route.QueryForms;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Reads the path and query parameters, headers and cookies that routes bind. Immutable. */
final class RequestParameters {

  private final List<String> ignoredParameters;

  RequestParameters(IngressSettings settings) {
    List<String> ignored = new ArrayList<>(settings.http().ignoredQueryParameters());
    settings.security().auth().browser().queryParameter().ifPresent(ignored::add);
    this.ignoredParameters = List.copyOf(ignored);
  }

  /**
   * Returns the values of the parameters, keyed by the name of the message component.
   *
   * @param query the names of the accepted query parameters; components that are bound to a header
   *     or cookie are never accepted
   * @param values the values of the path parameters, in order
   * @throws InvalidRequestException if the query contains a parameter that is not accepted
   */
  Map<String, List<String>> read(
      Route<?> route, Set<String> query, List<String> values, HttpRequest request) {
    Optional<String> rawQuery = request.getUri().rawQueryString();
    RequestMapping mapping = route.request();
    if (values.isEmpty() && rawQuery.isEmpty() && mapping.headers().isEmpty()) {
      return Map.of();
    }
    Map<String, List<String>> parameters =
        QueryForms.read(PathText.query(rawQuery.orElse("")), query, ignoredParameters);
    for (String name : parameters.keySet()) {
      if (!query.contains(name) || mapping.bindsToHeader(name)) {
        throw new InvalidRequestException(
            ProblemDetails.of(
                FailureCode.BAD_REQUEST, unknownParameterMessage(route, query, name)));
      }
    }
    for (int i = 0; i < values.size(); i++) {
      parameters.put(route.parameters().get(i), List.of(values.get(i)));
    }
    mapping.readHeaders(request, route.operation().message(), parameters);
    return parameters;
  }

  private static String unknownParameterMessage(Route<?> route, Set<String> query, String name) {
    List<String> accepted =
        query.stream().filter(other -> !route.request().bindsToHeader(other)).sorted().toList();
    return "Unknown query parameter '"
        + name
        + "'. "
        + route.label()
        + (accepted.isEmpty()
            ? " accepts no query parameters."
            : " accepts " + String.join(", ", accepted) + ".");
  }
}
