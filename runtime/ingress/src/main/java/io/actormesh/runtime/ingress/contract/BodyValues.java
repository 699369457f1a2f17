package io.actormesh.runtime.ingress.contract;

import static io.actormesh.runtime.ingress.contract.PartReader.invalid;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.codec.BodyParts;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.FieldKind;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import io.actormesh.runtime.ingress.route.QueryForms;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.Route;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The values that a form or a raw body supplies to one message. Not thread-safe. */
final class BodyValues {
  private static final String OCTETS = "application/octet-stream";

  private final Route<?> route;
  private final RequestContent content;

  /** Whether a browser has sent the body. It adds {@code Origin} to every request with a body. */
  final boolean fromBrowser;

  /** The text fields of a form by the names that the client has used. */
  final Map<String, List<String>> fields = new LinkedHashMap<>();

  /** The names of the unknown {@link #fields} that are files. */
  final Set<String> unknownFiles = new HashSet<>();

  /** The text of a raw body and the attributes of files, by component. */
  final Map<String, List<String>> texts = new HashMap<>();

  final BodyParts parts = new BodyParts(new HashMap<>(), new HashMap<>(), new LinkedHashMap<>());

  private final Set<String> accepted;

  /** The components that have received a value from the form. */
  private final Set<String> supplied = new HashSet<>();

  BodyValues(Route<?> route, HttpRequest request) {
    this.route = route;
    this.content = route.request().content().orElseThrow();
    this.fromBrowser = request.getHeader("origin").isPresent();
    this.accepted = route.queryNames().accepted(route.formFields());
  }

  void addRawBody(byte[] body, @Nullable String contentType) {
    String name = content.raw().orElseThrow();
    Component component = route.component(name);
    if (body.length == 0 && !component.required()) {
      return;
    }
    describeFile(name, null, contentType);
    switch (FieldKind.of(component.shape())) {
      case FILE -> addRawFile(FormFile.of("", requireNonNullElse(contentType, OCTETS), body));
      case BYTES -> parts.bytes().put(name, body);
      default -> texts.put(name, List.of(decode(body, contentType, "body")));
    }
  }

  void addRawFile(FormFile file) {
    String name = content.raw().orElseThrow();
    if (file.size() > 0 || route.component(name).required()) {
      parts.files().put(name, List.of(file));
    }
  }

  void addUrlEncoded(byte[] body, @Nullable String contentType) {
    // Pekko HTTP ignores the charset of this media type.
    String textType = contentType == null ? null : contentType.replaceFirst("^[^;]*", "text/plain");
    for (String pair : new String(body, ISO_8859_1).split("&", -1)) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        addField(
            unescape(parts[0], textType), parts.length == 1 ? "" : unescape(parts[1], textType));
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

  /** Returns the component that receives a field of the form, or null if there is none. */
  private @Nullable String componentOf(String field) {
    return route
        .queryNames()
        .findComponent(QueryForms.declaredName(field, accepted))
        .filter(route.formFields()::contains)
        .orElse(null);
  }

  private FieldKind kindOf(@Nullable String component) {
    return component == null ? FieldKind.TEXT : FieldKind.of(route.component(component).shape());
  }

  /** Returns whether a component receives the part with this name. */
  boolean isKnown(String part) {
    return componentOf(part) != null;
  }

  /** Returns whether the part with this name becomes a {@link FormFile}. */
  boolean isFile(String part) {
    return kindOf(componentOf(part)) == FieldKind.FILE;
  }

  /** Returns whether the form has supplied a declared field, under any of its names. */
  boolean has(String field) {
    String component = componentOf(field);
    // The only declared field without a component is a streamed file, which is required.
    return component == null || supplied.contains(component);
  }

  /** Adds a part for which {@link #isFile} is true. */
  void addFile(String part, FormFile file) {
    String component = requireNonNull(componentOf(part));
    if (!supplied.add(component) && !FieldKind.isRepeated(route.component(component).shape())) {
      throw severalFiles(part);
    }
    append(parts.files(), component, file);
  }

  void addPart(BodyPart.Start part, ByteString bytes) {
    if (part.isUnselectedFile() && bytes.isEmpty()) {
      return;
    }
    String component = componentOf(part.name());
    if (isFile(part.name())) {
      addFile(
          part.name(),
          FormFile.of(
              requireNonNullElse(part.fileName(), ""),
              requireNonNullElse(part.mediaType(), OCTETS),
              bytes.toArray()));
    } else if (component != null && kindOf(component) == FieldKind.BYTES) {
      if (!supplied.add(component)) {
        throw severalFiles(part.name());
      }
      parts.bytes().put(component, bytes.toArray());
      describeFile(component, part.fileName(), part.mediaType());
    } else if (component == null && part.fileName() != null) {
      // An unknown file is rejected or ignored by its name, whatever it contains.
      unknownFiles.add(part.name());
      addField(part.name(), "");
    } else {
      addField(part.name(), decode(bytes.toArray(), part.mediaType(), "form"));
    }
  }

  private static InvalidRequestException severalFiles(String part) {
    return invalid("The form has several parts named '" + part + "' (expected: one file).");
  }

  private void addField(String name, String value) {
    String component = componentOf(name);
    FieldKind kind = kindOf(component);
    if (component != null) {
      supplied.add(component);
    }
    if (component == null || kind == FieldKind.TEXT) {
      append(fields, name, value);
    } else if (kind.isFile() && !value.isEmpty()) {
      throw invalid("The field '" + name + "' is a file. Send the form as multipart/form-data.");
    } else if (!value.isBlank()) {
      append(parts.json(), component, value);
    }
  }

  private static <T> void append(Map<String, List<T>> values, String name, T value) {
    values.computeIfAbsent(name, first -> new ArrayList<>(1)).add(value);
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
      texts.put(typeComponent, List.of(requireNonNullElse(mediaType, OCTETS)));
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
