package io.actormesh.meshctl;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An immutable request to the admin API.
 *
 * @param path the URL-encoded path relative to {@code /mesh/v1}
 * @param headers the headers to send in addition to the standard headers
 * @param body the request body, or an empty string for none
 */
record AdminRequest(
    String method,
    String path,
    Map<String, String> query,
    Map<String, String> headers,
    String body) {

  static AdminRequest get(String... segments) {
    return of("GET", segments);
  }

  static AdminRequest of(String method, String... segments) {
    String path =
        Arrays.stream(segments).map(AdminRequest::encode).collect(Collectors.joining("/"));
    return new AdminRequest(method, path, Map.of(), Map.of(), "");
  }

  /**
   * Returns a copy with the given query parameter. The parameter is omitted if its value is empty.
   */
  AdminRequest with(String name, String value) {
    return new AdminRequest(method, path, copyWith(query, name, value), headers, body);
  }

  /** Returns a copy with the given header. The header is omitted if its value is empty. */
  AdminRequest header(String name, String value) {
    return new AdminRequest(method, path, query, copyWith(headers, name, value), body);
  }

  AdminRequest body(String text) {
    return new AdminRequest(method, path, query, headers, text);
  }

  /** Returns the encoded path and query string, relative to {@code /mesh/v1/}. */
  String target() {
    return query.entrySet().stream()
        .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
        .collect(Collectors.joining("&", path + (query.isEmpty() ? "" : "?"), ""));
  }

  private static Map<String, String> copyWith(Map<String, String> map, String name, String value) {
    Map<String, String> copy = new LinkedHashMap<>(map);
    if (!value.isEmpty()) {
      copy.put(name, value);
    }
    return copy;
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
