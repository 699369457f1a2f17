package io.actormesh.runtime.ingress.contract;

import static io.actormesh.runtime.ingress.form.FormText.invalid;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.codec.json.BodyParts;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.form.BodyPart;
import io.actormesh.runtime.ingress.form.FormPart;
import io.actormesh.runtime.ingress.form.FormParts;
import io.actormesh.runtime.ingress.form.FormText;
import io.actormesh.runtime.ingress.form.UrlEncodedForm;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.route.FieldKind;
import io.actormesh.runtime.ingress.route.QueryForms;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.ContentType;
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

  /** Adds a raw body or a URL-encoded form. */
  void addBody(byte[] body, @Nullable String contentType) {
    if (content.isForm()) {
      UrlEncodedForm.parse(body, contentType, this::addField);
    } else {
      addRawBody(body, contentType);
    }
  }

  private void addRawBody(byte[] body, @Nullable String contentType) {
    String name = content.raw().orElseThrow();
    Component component = route.component(name);
    if (body.length == 0 && !component.required()) {
      return;
    }
    describeFile(name, null, contentType);
    switch (FieldKind.of(component.shape())) {
      case FILE -> addRawFile(FormFile.of("", requireNonNullElse(contentType, OCTETS), body));
      case BYTES -> parts.bytes().put(name, body);
      default -> texts.put(name, List.of(FormText.decode(body, contentType, "body")));
    }
  }

  void addRawFile(FormFile file) {
    String name = content.raw().orElseThrow();
    if (file.size() > 0 || route.component(name).required()) {
      parts.files().put(name, List.of(file));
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

  /** Returns whether a {@link FormFile} receives the part with this name. */
  private boolean isFile(String part) {
    return kindOf(componentOf(part)) == FieldKind.FILE;
  }

  /** Returns whether the form has supplied a declared field, under any of its names. */
  boolean has(String field) {
    String component = componentOf(field);
    // The only declared field without a component is a streamed file, which is required.
    return component == null || supplied.contains(component);
  }

  /** Adds a part for which {@link #isFile} is true. */
  private void addFile(String part, FormFile file) {
    String component = requireNonNull(componentOf(part));
    if (!supplied.add(component) && !FieldKind.isRepeated(route.component(component).shape())) {
      throw severalFiles(part);
    }
    append(parts.files(), component, file);
  }

  /** Returns the way in which the content of a part is needed. */
  FormParts.Storage storageOf(BodyPart.Start part) {
    if (isFile(part.name()) && part.isFile()) {
      return FormParts.Storage.FILE;
    }
    return isKnown(part.name()) || part.fileName() == null
        ? FormParts.Storage.MEMORY
        : FormParts.Storage.NONE;
  }

  void addAll(FormParts form) {
    form.fields().forEach(this::addPart);
    form.forEachFile(this::addFile);
  }

  /** Returns whether no further part can change the message, other than by making it invalid. */
  boolean isFinal() {
    for (String component : route.formFields()) {
      Shape shape = route.component(component).shape();
      List<String> values = fields.get(route.queryNames().jsonName(component));
      // A later value is added to a list, and overrides an empty value or an unchecked box.
      if (!supplied.contains(component)
          || FieldKind.isRepeated(shape)
          || (values != null && FormControls.isPlaceholder(route.component(component), values))) {
        return false;
      }
    }
    return true;
  }

  private void addPart(FormPart part) {
    String component = componentOf(part.name());
    if (component != null && kindOf(component) == FieldKind.BYTES) {
      if (!supplied.add(component)) {
        throw severalFiles(part.name());
      }
      parts.bytes().put(component, part.bytes().toArrayUnsafe());
      describeFile(component, part.fileName(), part.mediaType());
    } else if (isFile(part.name())) {
      if (part.bytes().nonEmpty()) {
        throw invalid(
            "The part '"
                + part.name()
                + "' is text (expected: a file). Add a filename to its Content-Disposition, or omit"
                + " the part if there is no file.");
      }
    } else if (component == null && part.fileName() != null) {
      // An unknown file is rejected or ignored by its name, whatever it contains.
      unknownFiles.add(part.name());
      addField(part.name(), "");
    } else {
      addField(part.name(), part.text());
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
      texts.put(nameComponent, List.of(fileName));
    }
    String typeComponent = content.fileTypes().get(file);
    if (typeComponent != null) {
      // RFC 7578, section 4.4, defines the type of a part that has none.
      String absent = content.isForm() ? "text/plain; charset=UTF-8" : OCTETS;
      String type = requireNonNullElse(mediaType, absent);
      texts.put(typeComponent, List.of(content.isForm() ? normalize(type) : type));
    }
  }

  /** Returns Pekko HTTP's spelling of a media type, or the text itself if Pekko rejects it. */
  private static String normalize(String mediaType) {
    var parsed = ContentType.parse(mediaType);
    return parsed.isRight() ? parsed.toOption().get().toString() : mediaType;
  }
}
