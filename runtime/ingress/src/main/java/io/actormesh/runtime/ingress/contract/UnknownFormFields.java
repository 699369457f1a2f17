package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.config.HttpOptions;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.QueryNames;
import io.actormesh.runtime.ingress.route.Route;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules for form fields that a route does not declare. Pages add buttons and tokens to their
 * forms, so such a field is logged and ignored, unless it is a file or names a component. The
 * similarity of two names only adds a hint to a message. Thread-safe.
 */
final class UnknownFormFields {
  private static final Logger LOG = LoggerFactory.getLogger(UnknownFormFields.class);

  /** The start of the path to a nested value. An image button sends {@code .x} and {@code .y}. */
  private static final Pattern NESTING = Pattern.compile("\\[|\\.(?![xy]$)");

  /** The minimum length at which a difference of one character suggests a misspelling. */
  private static final int MIN_MISSPELLED_LENGTH = 4;

  private static final int MAX_LOGGED_PER_ROUTE = 32;
  private static final int MAX_LOGGED_LENGTH = 64;

  private final boolean strict;
  private final Map<String, Set<String>> loggedByRoute = new ConcurrentHashMap<>();

  UnknownFormFields(HttpOptions options) {
    this.strict = options.unknownInput() == HttpOptions.UnknownInput.REJECT;
  }

  /**
   * Ignores or rejects an unknown field.
   *
   * @param parameters the values of the request's parameters, by component
   * @throws InvalidRequestException if the field must not be ignored
   */
  void check(Route<?> route, BodyValues body, Map<String, List<String>> parameters, String name) {
    QueryNames names = route.queryNames();
    if (names.ignores(name) || name.equals("_charset_")) {
      return;
    }
    Optional<String> component = names.findComponent(name);
    if (component.isPresent()) {
      // A page often repeats a path parameter in a hidden field.
      if (route.request().bindsToHeader(component.get())
          || !parameters.getOrDefault(component.get(), List.of()).equals(body.fields.get(name))) {
        throw rejection(route, name, " The route reads '" + name + "' from its URL or a header.");
      }
      return;
    }
    String outer = NESTING.split(name, 2)[0];
    if (declared(route).anyMatch(outer::equals)) {
      throw rejection(
          route,
          name,
          " Paths into a field are not supported. Send the whole value as '" + outer + "'.");
    }
    if (body.unknownFiles.contains(name) || (strict && !body.fromBrowser)) {
      throw rejection(route, name, hint(route, body, name));
    }
    log(route, body, name);
  }

  /** Returns a sentence that suggests an absent field with a similar name, or an empty string. */
  private static String hint(Route<?> route, BodyValues body, String name) {
    return declared(route)
        .filter(field -> isMisspelling(name, field) && !body.has(field))
        .findFirst()
        .map(field -> " Did you mean '" + field + "'?")
        .orElse("");
  }

  /** Returns whether two names differ only in case, separators and one typing error. */
  private static boolean isMisspelling(String name, String field) {
    String sent = normalize(name);
    String declared = normalize(field);
    if (declared.length() < MIN_MISSPELLED_LENGTH
        || Math.abs(sent.length() - declared.length()) > 1) {
      return sent.equals(declared);
    }
    int distance = NearestKey.distance(sent, declared);
    boolean transposed =
        distance == 2
            && Arrays.equals(sent.chars().sorted().toArray(), declared.chars().sorted().toArray());
    return distance <= 1 || transposed;
  }

  private static String normalize(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  private static Stream<String> declared(Route<?> route) {
    return Stream.concat(
            route.formFields().stream().map(route.queryNames()::jsonName),
            route.operation().argumentName().stream())
        .sorted();
  }

  private static InvalidRequestException rejection(Route<?> route, String name, String advice) {
    return new InvalidRequestException(
        ProblemDetails.of(
            FailureCode.BAD_REQUEST,
            "Unknown form field '"
                + name
                + "'. "
                + route.label()
                + " accepts "
                + declared(route).toList()
                + "."
                + advice));
  }

  private void log(Route<?> route, BodyValues body, String name) {
    String printable =
        name.substring(0, Math.min(name.length(), MAX_LOGGED_LENGTH)).replaceAll("[^ -~]", "?");
    Set<String> logged = loggedByRoute.computeIfAbsent(route.label(), first -> new HashSet<>());
    synchronized (logged) {
      if (logged.size() == MAX_LOGGED_PER_ROUTE || !logged.add(printable)) {
        return;
      }
    }
    LOG.warn(
        "Ignored the unknown form field '{}' of {}, which accepts {}.{} If it is a button or a token,"
            + " list it in @JsonIgnoreProperties on {}. Further occurrences are not logged.",
        printable,
        route.label(),
        declared(route).toList(),
        hint(route, body, name),
        route.operation().messageType().getSimpleName());
  }
}
