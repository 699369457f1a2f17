package io.actormesh.runtime.ingress.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A response header whose value can contain placeholders, as in {@code /users/{reply.id}}. Inserted
 * values are percent-encoded, so that they cannot end the header or change its structure.
 * Immutable.
 */
public final class HeaderTemplate {

  /** The maximum length of a value. Many proxies and clients reject longer headers. */
  private static final int MAX_LENGTH = 8192;

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(?<plus>\\+?)(?<root>key|request|reply)(?<path>(?:\\.[^.{}]+)*)}");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private static final IntPredicate PRINTABLE = c -> c >= ' ' && c <= '~';

  /** The characters that have no special meaning in any part of a URI (RFC 3986, section 2.3). */
  private static final IntPredicate UNRESERVED =
      PRINTABLE.and(c -> Character.isLetterOrDigit(c) || "-._~".indexOf(c) >= 0);

  /**
   * The characters of a cookie value (RFC 6265, section 4.1.1). Cookies are not decoded when they
   * are read, so a valid value such as a Base64 token must be written unchanged.
   */
  private static final IntPredicate COOKIE_OCTET = PRINTABLE.and(c -> " \",;\\".indexOf(c) < 0);

  /** The value with which a placeholder starts. */
  private enum Root {
    KEY,
    REQUEST,
    REPLY
  }

  /**
   * A placeholder, the characters that it does not encode, and the text that precedes it. The path
   * is null for the entity key, which has no components.
   */
  private record Part(
      String prefix,
      Root root,
      @Nullable ValuePath path,
      Function<@Nullable Object, @Nullable String> format,
      IntPredicate unencoded,
      boolean date) {

    @Nullable Object value(@Nullable String key, @Nullable Object message, @Nullable Object reply) {
      return path == null ? key : path.get(root == Root.REQUEST ? message : reply);
    }
  }

  private final String name;
  private final List<Part> parts;
  private final String suffix;

  private HeaderTemplate(String name, List<Part> parts, String suffix) {
    this.name = name;
    this.parts = List.copyOf(parts);
    this.suffix = suffix;
  }

  static HeaderTemplate constant(String name, String value) {
    return new HeaderTemplate(name, List.of(), value);
  }

  /** Returns whether the syntax of a template is valid, and adds a finding if it is not. */
  static boolean checkSyntax(String name, String template, ContractFindings findings) {
    String label = "response header '" + name + "'";
    if (template.isBlank()
        || template.length() > MAX_LENGTH
        || !template.chars().allMatch(PRINTABLE)) {
      findings.add(
          label + " has an invalid value",
          "Use 1 to " + MAX_LENGTH + " printable ASCII characters without line breaks");
      return false;
    }
    String literals = PLACEHOLDER.matcher(template).replaceAll("");
    if (literals.contains("{") || literals.contains("}")) {
      findings.add(
          label + " has an invalid placeholder in '" + template + "'",
          "Start each placeholder with reply or request, as in {reply.id} or {request.user.name},"
              + " or use {key} for the entity key");
      return false;
    }
    return true;
  }

  /**
   * Resolves the placeholders of a template. Returns empty unless all of them refer to scalars.
   *
   * @param hasKey whether the route has an entity key
   * @param bound selects the message components that the route binds by name
   * @param reply the shape of the reply, or empty if the operation is one-way
   */
  static Optional<HeaderTemplate> resolve(
      String name,
      String template,
      boolean hasKey,
      Shape message,
      Predicate<String> bound,
      Optional<Shape> reply) {
    IntPredicate unencoded = name.equalsIgnoreCase("Set-Cookie") ? COOKIE_OCTET : UNRESERVED;
    List<Part> parts = new ArrayList<>();
    Matcher placeholder = PLACEHOLDER.matcher(template);
    int end = 0;
    while (placeholder.find()) {
      Root root = Root.valueOf(placeholder.group("root").toUpperCase(Locale.ROOT));
      List<String> names = List.of(placeholder.group("path").split("\\.", -1));
      List<String> steps = names.subList(1, names.size());
      Optional<ValuePath> path =
          switch (root) {
            case KEY -> Optional.empty();
            case REQUEST -> ValuePath.inRequest(message, steps, bound);
            case REPLY -> reply.flatMap(shape -> ValuePath.inReply(shape, steps));
          };
      Optional<Function<@Nullable Object, @Nullable String>> format =
          root == Root.KEY && hasKey && steps.isEmpty()
              ? Optional.of(key -> (String) key)
              : path.flatMap(found -> JsonText.formatter(found.shape()));
      if (format.isEmpty()) {
        return Optional.empty();
      }
      String prefix = template.substring(end, placeholder.start());
      boolean plus = !placeholder.group("plus").isEmpty();
      parts.add(
          new Part(
              prefix,
              root,
              path.orElse(null),
              format.get(),
              plus ? PRINTABLE : unencoded,
              HttpDates.isExpected(name, prefix)));
      end = placeholder.end();
    }
    return Optional.of(new HeaderTemplate(name, parts, template.substring(end)));
  }

  public String name() {
    return name;
  }

  boolean readsReply() {
    return parts.stream().anyMatch(part -> part.root() == Root.REPLY);
  }

  boolean readsMessage() {
    return parts.stream().anyMatch(part -> part.root() == Root.REQUEST);
  }

  /**
   * Returns the value of the header, or null if the value of a placeholder is absent. An empty
   * string counts as absent, because it could turn a path into {@code //host}.
   *
   * @param key the entity key, or null if the route has none
   * @param message the request's message; may be null unless a placeholder refers to it
   * @throws InvalidRequestException if the value is longer than 8,192 characters
   */
  public @Nullable String expand(
      @Nullable String key, @Nullable Object message, @Nullable Object reply) {
    StringBuilder result = new StringBuilder();
    for (Part part : parts) {
      String text = part.format().apply(part.value(key, message, reply));
      if (text == null || text.isEmpty()) {
        return null;
      }
      checkLength(result.length() + text.length());
      result.append(part.prefix());
      String date = part.date() ? HttpDates.format(text) : null;
      if (date != null) {
        result.append(date);
        continue;
      }
      for (byte octet : text.getBytes(UTF_8)) {
        if (part.unencoded().test(octet)) {
          result.append((char) octet);
        } else {
          result.append('%').append(HEX.toHexDigits(octet));
        }
      }
    }
    checkLength(result.append(suffix).length());
    // HTTP/2 does not allow leading or trailing whitespace.
    return result.toString().strip();
  }

  /**
   * Returns the text without any encoding, or null if the value of a placeholder is absent. The
   * caller must validate or encode it.
   */
  public @Nullable String expandText(
      @Nullable String key, @Nullable Object message, @Nullable Object reply) {
    StringBuilder result = new StringBuilder();
    for (Part part : parts) {
      String text = part.format().apply(part.value(key, message, reply));
      if (text == null || text.isEmpty()) {
        return null;
      }
      result.append(part.prefix()).append(text);
    }
    return result.append(suffix).toString();
  }

  /** Returns the value if the template has no placeholders. */
  public Optional<String> constantValue() {
    return parts.isEmpty() ? Optional.of(suffix) : Optional.empty();
  }

  private void checkLength(int length) {
    if (length > MAX_LENGTH) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.REPLY_TOO_LARGE,
                  "The response header '"
                      + name
                      + "' exceeds the limit of "
                      + MAX_LENGTH
                      + " characters.")
              .withFix(
                  "Return a shorter value for the header. The service has already processed the call."));
    }
  }
}
