package io.actormesh.runtime.config;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The changes to the headers of a request or a response. They apply in the order of the components.
 *
 * @param set the headers that replace all others with their name
 * @param add the headers that follow any others with their name
 * @hidden
 */
@ApiStatus.Internal
public record HeaderFilter(List<String> remove, Map<String, String> set, Map<String, String> add) {

  static final TextRule VALUE =
      TextRule.of("a header value of at most 4096 printable ASCII characters", "[ -~]{0,4096}");

  /** The headers that the protocols or the mesh define. A changed value would corrupt a message. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)connection|keep-alive|te|trailer|transfer-encoding|upgrade|content-length"
              + "|host|date|grpc-(status|timeout|encoding)|mesh-identity");

  private static final TextRule NAME =
      new TextRule(
          "a header name other than Host, Date, Mesh-Identity and the headers that frame a message. To change Host, use rewrite.host",
          name -> TextRule.HEADER.accepts(name) && !RESERVED.matcher(name).matches());

  static HeaderFilter read(StrictConfig filter) {
    return new HeaderFilter(
        OptionalKeys.list(filter, "remove", NAME).orElse(List.of()),
        OptionalKeys.map(filter, "set", NAME, VALUE),
        OptionalKeys.map(filter, "add", NAME, VALUE));
  }
}
