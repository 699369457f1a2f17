package io.actormesh.runtime.ingress.route;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * A request header or cookie that is bound to a message component.
 *
 * @param name the name of the header, which is case-insensitive, or of the cookie, which is not
 */
public record HeaderParameter(String name, String component, boolean cookie) {

  /** Returns {@code header} or {@code cookie}, as in the {@code in} field of OpenAPI. */
  public String location() {
    return cookie ? "cookie" : "header";
  }

  /** Returns the name for use in error messages, such as {@code header 'X-Tenant'}. */
  String label() {
    return location() + " '" + name + "'";
  }

  /**
   * Returns the values in the request, or an empty list if the header or cookie is absent.
   *
   * @param list whether a header's value is a comma-separated list
   */
  List<String> values(HttpRequest request, boolean list) {
    String headerName = cookie ? "Cookie" : name;
    List<String> values = new ArrayList<>(1);
    for (HttpHeader header : request.getHeaders()) {
      if (header.name().equalsIgnoreCase(headerName)) {
        if (cookie) {
          addCookie(header.value(), values);
        } else if (list) {
          addElements(header.value(), values);
        } else {
          values.add(header.value());
        }
      }
    }
    return values;
  }

  /**
   * Adds the value of the cookie unless one has already been found. Browsers send the cookie with
   * the most specific path first (RFC 6265, section 5.4).
   */
  private void addCookie(String cookies, List<String> values) {
    for (String pair : cookies.split(";", -1)) {
      int equals = pair.indexOf('=');
      if (values.isEmpty() && equals > 0 && pair.substring(0, equals).strip().equals(name)) {
        String value = pair.substring(equals + 1).strip();
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        values.add(quoted ? value.substring(1, value.length() - 1) : value);
      }
    }
  }

  /**
   * Adds the elements of a list (RFC 9110, section 5.6.1). A comma within double quotes, as in an
   * entity tag, is not a separator.
   */
  public static void addElements(String list, List<String> values) {
    boolean quoted = false;
    int start = 0;
    for (int i = 0; i <= list.length(); i++) {
      if (i == list.length() || (list.charAt(i) == ',' && !quoted)) {
        String element = list.substring(start, i).strip();
        if (!element.isEmpty()) {
          values.add(element);
        }
        start = i + 1;
      } else if (list.charAt(i) == '"') {
        quoted = !quoted;
      }
    }
  }
}
