package io.actormesh.runtime.ingress.contract;

import static io.actormesh.runtime.ingress.contract.PartReader.invalid;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.Route;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The values that a form or a raw body supplies to one message. Not thread-safe. */
final class BodyValues {
  private final Route<?> route;
  private final RequestContent content;

  /** The fields of a form by the names that the client has used. */
  final Map<String, List<String>> fields = new LinkedHashMap<>();

  /** The text of a raw body and the attributes of files, by component. */
  final Map<String, List<String>> texts = new HashMap<>();

  final Map<String, byte[]> files = new HashMap<>();

  BodyValues(Route<?> route) {
    this.route = route;
    this.content = route.request().content().orElseThrow();
  }

  void addRawBody(byte[] body, @Nullable String contentType) {
    String name = content.raw().orElseThrow();
    Component component = route.component(name);
    if (body.length == 0 && !component.required()) {
      return;
    }
    describeFile(name, null, contentType);
    if (RequestContent.isBytes(component.shape())) {
      files.put(name, body);
    } else {
      texts.put(name, List.of(decode(body, contentType, "body")));
    }
  }

  void addUrlEncoded(byte[] body, @Nullable String contentType) {
    // Pekko HTTP ignores the charset of this media type.
    String textType = contentType == null ? null : contentType.replaceFirst("^[^;]*", "text/plain");
    for (String pair : new String(body, ISO_8859_1).split("&", -1)) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        String name = unescape(parts[0], textType);
        if (fileNamed(name) != null) {
          throw invalid(
              "The field '" + name + "' is a file. Send the form as multipart/form-data.");
        }
        addField(name, parts.length == 1 ? "" : unescape(parts[1], textType));
      }
    }
  }

  private static String unescape(String text, @Nullable String contentType) {
    try {
      return decode(URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1), contentType, "form");
    } catch (IllegalArgumentException e) {
      throw invalid(
          "Invalid percent-encoding in the form: '%' must be followed by two hexadecimal digits.");
    }
  }

  /** Returns the component of the file that has this name in a form, or null if there is none. */
  private @Nullable String fileNamed(String field) {
    return route.formFields().stream()
        .filter(
            name ->
                route.queryNames().jsonName(name).equals(field)
                    && RequestContent.isBytes(route.component(name).shape()))
        .findFirst()
        .orElse(null);
  }

  void addPart(BodyPart.Start part, ByteString bytes) {
    String file = fileNamed(part.name());
    if (part.isUnselectedFile() && bytes.isEmpty()) {
      return;
    }
    if (file == null) {
      // An unknown file is rejected or ignored by its name, whatever it contains.
      boolean known = route.queryNames().accepted(route.formFields()).contains(part.name());
      addField(
          part.name(),
          known || part.fileName() == null
              ? decode(bytes.toArray(), part.mediaType(), "form")
              : "");
    } else if (files.put(file, bytes.toArray()) != null) {
      throw invalid("The form has several parts named '" + part.name() + "' (expected: one file).");
    } else {
      describeFile(file, part.fileName(), part.mediaType());
    }
  }

  private void addField(String name, String value) {
    fields.computeIfAbsent(name, first -> new ArrayList<>(1)).add(value);
  }

  void describeFile(String file, @Nullable String fileName, @Nullable String mediaType) {
    String nameComponent = content.fileNames().get(file);
    if (nameComponent != null && fileName != null) {
      // Some clients send a whole path (RFC 7578, section 4.2).
      texts.put(
          nameComponent,
          List.of(
              fileName.substring(
                  Math.max(fileName.lastIndexOf('/'), fileName.lastIndexOf('\\')) + 1)));
    }
    String typeComponent = content.fileTypes().get(file);
    if (typeComponent != null) {
      texts.put(typeComponent, List.of(requireNonNullElse(mediaType, "application/octet-stream")));
    }
  }

  private static String decode(byte[] bytes, @Nullable String contentType, String place) {
    Charset charset;
    try {
      charset =
          Optional.ofNullable(contentType)
              .flatMap(MediaTypeText::parse)
              .flatMap(ContentType::getCharsetOption)
              .map(HttpCharset::nioCharset)
              .orElse(UTF_8);
    } catch (IllegalArgumentException unknown) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.MEDIA_TYPE,
              "The " + place + " has an unsupported charset (expected: UTF-8)."));
    }
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw invalid("The " + place + " is not valid " + charset + ".");
    }
  }
}
