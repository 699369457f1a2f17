package io.actormesh.runtime.ingress.route;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The declaration of a request body that is not JSON.
 *
 * @param raw the component that receives the whole body, or empty if the body is a form
 * @param mediaTypes the accepted media types of a raw body, which may have wildcards
 * @param fileNames the component that receives a file's name, by the component of the file
 * @param fileTypes the component that receives a file's media type, by the component of the file
 * @param maxBytes the limit of a body with files, or empty if {@code ingress.max-body} applies
 */
public record RequestContent(
    Optional<String> raw,
    List<String> mediaTypes,
    Map<String, String> fileNames,
    Map<String, String> fileTypes,
    OptionalLong maxBytes) {
  public static final String URL_ENCODED = "application/x-www-form-urlencoded";
  public static final String MULTIPART = "multipart/form-data";

  public RequestContent {
    mediaTypes =
        raw.isEmpty()
            ? List.of(URL_ENCODED, MULTIPART)
            : mediaTypes.stream().map(type -> type.toLowerCase(Locale.ROOT)).toList();
    fileNames = Map.copyOf(fileNames);
    fileTypes = Map.copyOf(fileTypes);
  }

  public boolean isForm() {
    return raw.isEmpty();
  }

  /** Returns whether a media type in lowercase, without parameters, is accepted. */
  public boolean accepts(String type) {
    return mediaTypes.contains(type)
        || mediaTypes.contains("*/*")
        || mediaTypes.contains(type.substring(0, type.indexOf('/') + 1) + "*");
  }
}
