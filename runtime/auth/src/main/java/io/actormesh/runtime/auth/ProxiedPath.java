package io.actormesh.runtime.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.util.PercentDecoding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The paths that an unknown server may derive from the target of a proxied request. Servers differ
 * in the steps that they apply and in their order: Tomcat removes path parameters before it decodes
 * a path, and a server behind another proxy may remove them afterwards.
 *
 * @param interpretations the decoded paths with and without path parameters, and with and without
 *     {@code %2F} and backslashes as separators. An allow rule must match all of them
 * @param aliases the normalized, case-folded paths that a lenient server may also use. A deny rule
 *     applies if it matches any of them
 * @param ambiguous whether the path has too many variants to check. The request is then denied if
 *     any rule restricts a path for its method
 * @param prefix the decoded prefix that the proxy route matches
 */
record ProxiedPath(
    Set<String> interpretations, Set<String> aliases, boolean ambiguous, String prefix) {

  /** The maximum number of variants, which bounds the CPU time that a client can cause. */
  private static final int MAX_VARIANTS = 16;

  private static final Pattern PARAMETERS = Pattern.compile(";[^/]*");
  private static final Pattern QUERY_OR_FRAGMENT = Pattern.compile("(?s)[?#].*");

  /**
   * Computes the variants of a path.
   *
   * @param target the percent-encoded path and query, as they are forwarded
   */
  static ProxiedPath of(String target, String prefix) {
    int query = target.indexOf('?');
    Set<String> encoded = new LinkedHashSet<>();
    encoded.add(query < 0 ? target : target.substring(0, query));
    addVariants(encoded, ProxiedPath::replaceBackslashes);
    addVariants(encoded, ProxiedPath::stripParameters);

    Set<String> paths = new LinkedHashSet<>();
    encoded.forEach(path -> paths.add(decodeExceptSlashes(path)));
    addSeparatorVariants(paths);
    Set<String> interpretations = Set.copyOf(paths);

    addVariants(paths, ProxiedPath::decodeExceptSlashes);
    addSeparatorVariants(paths);
    addVariants(paths, ProxiedPath::stripQuery);
    addVariants(paths, ProxiedPath::trimSegments);
    if (paths.size() > MAX_VARIANTS) {
      return new ProxiedPath(Set.of(), Set.of(), true, prefix);
    }
    Set<String> aliases = new LinkedHashSet<>();
    for (String path : paths) {
      String normalized = foldCase(GuardedRequest.normalize(path));
      aliases.add(normalized);
      aliases.add(normalized.equals("/") ? normalized : normalized + '/');
    }
    return new ProxiedPath(interpretations, aliases, false, prefix);
  }

  /** Maps all characters that {@link String#equalsIgnoreCase} treats as equal to one of them. */
  static String foldCase(String text) {
    char[] folded = text.toCharArray();
    for (int i = 0; i < folded.length; i++) {
      folded[i] = Character.toLowerCase(Character.toUpperCase(folded[i]));
    }
    return new String(folded);
  }

  private static void addSeparatorVariants(Set<String> paths) {
    addVariants(paths, ProxiedPath::stripParameters);
    addVariants(paths, path -> path.replace("%2F", "/"));
    addVariants(paths, ProxiedPath::replaceBackslashes);
    addVariants(paths, ProxiedPath::stripParameters);
  }

  /** Adds the results of a step that a server may or may not apply. */
  private static void addVariants(Set<String> paths, UnaryOperator<String> step) {
    if (paths.size() <= MAX_VARIANTS) {
      List.copyOf(paths).forEach(path -> paths.add(step.apply(path)));
    }
  }

  private static String replaceBackslashes(String path) {
    return path.replace('\\', '/');
  }

  private static String stripParameters(String path) {
    return path.indexOf(';') < 0 ? path : PARAMETERS.matcher(path).replaceAll("");
  }

  /** Removes the text that becomes a query or a fragment if a decoded path is parsed again. */
  private static String stripQuery(String path) {
    return QUERY_OR_FRAGMENT.matcher(path).replaceFirst("");
  }

  /** Removes the whitespace around each segment and, as Windows does, its trailing dots. */
  private static String trimSegments(String path) {
    String[] segments = path.split("/", -1);
    for (int i = 0; i < segments.length; i++) {
      String segment = segments[i];
      int end = segment.length();
      while (end > 0 && (segment.charAt(end - 1) == '.' || segment.charAt(end - 1) <= ' ')) {
        end--;
      }
      segments[i] = segment.substring(0, end).trim();
    }
    return String.join("/", segments);
  }

  /** Decodes a path as UTF-8, but keeps an encoded slash as {@code %2F}. */
  private static String decodeExceptSlashes(String path) {
    return path.indexOf('%') < 0 ? path : PercentDecoding.decodeUtf8(path.getBytes(UTF_8), "/");
  }
}
