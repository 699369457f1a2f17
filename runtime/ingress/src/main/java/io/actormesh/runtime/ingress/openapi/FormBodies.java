package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.FieldKind;
import io.actormesh.runtime.ingress.route.RequestContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the request body of a route that takes a form or a raw body. */
final class FormBodies {
  private FormBodies() {}

  /** Returns the schema that client generators recognize as a file. */
  static ObjectNode binary() {
    return JsonTrees.object("type", "string").put("format", "binary");
  }

  static ObjectNode describe(ApiRoute route, Schemas schemas) {
    RequestContent declared = route.request().content().orElseThrow();
    return declared.isForm() ? form(route, schemas) : raw(route, declared);
  }

  private static ObjectNode raw(ApiRoute route, RequestContent declared) {
    Optional<Component> component =
        route.operation().message().components().stream()
            .filter(each -> declared.raw().orElseThrow().equals(each.name()))
            .findFirst();
    boolean text = component.filter(each -> !FieldKind.of(each.shape()).isFile()).isPresent();
    ObjectNode body = JsonTrees.object();
    ObjectNode content = body.putObject("content");
    declared
        .mediaTypes()
        .forEach(
            type ->
                content
                    .putObject(type)
                    .set("schema", text ? JsonTrees.object("type", "string") : binary()));
    return body.put("required", component.map(Component::required).orElse(true));
  }

  private static ObjectNode files(Shape shape) {
    return FieldKind.isRepeated(shape)
        ? JsonTrees.object("type", "array").set("items", binary())
        : binary();
  }

  private static ObjectNode form(ApiRoute route, Schemas schemas) {
    CompositeShape message = route.operation().message();
    ObjectNode media = JsonTrees.object();
    ObjectNode schema = media.putObject("schema").put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    List<String> required = new ArrayList<>();
    boolean hasFile = route.operation().streamsArgument();
    for (Component component : message.components()) {
      JsonField field = schemas.field(message, component.name());
      if (field.inRequests() && !route.binds(component.name())) {
        FieldKind kind = FieldKind.of(component.shape());
        hasFile |= kind.isFile();
        properties.set(
            field.name(),
            switch (kind) {
              case BYTES -> binary();
              case FILE -> schemas.constrain(files(component.shape()), message, field);
              case TEXT, JSON -> schemas.ofParameter(message, component.name());
            });
        if ((component.required() || field.required() || schemas.mustBeSet(message, field))
            && component.type() != boolean.class) {
          required.add(field.name());
        }
        if (kind == FieldKind.JSON) {
          media
              .withObjectProperty("encoding")
              .putObject(field.name())
              .put("contentType", "application/json");
        } else if (kind == FieldKind.TEXT && FieldKind.isRepeated(component.shape())) {
          // Generators join the elements with commas unless the default is stated.
          media
              .withObjectProperty("encoding")
              .putObject(field.name())
              .put("style", "form")
              .put("explode", !route.request().commaSeparated().contains(component.name()));
        }
      }
    }
    // Generated clients send the parts in this order, and a file that comes last needs no spooling.
    route
        .operation()
        .argumentName()
        .ifPresent(
            name -> {
              properties.set(name, binary());
              required.add(name);
            });
    if (!required.isEmpty()) {
      schema.set("required", JsonTrees.array(required));
    }
    ObjectNode body = JsonTrees.object();
    ObjectNode content = body.putObject("content");
    if (!hasFile) {
      content.set(RequestContent.URL_ENCODED, media.deepCopy());
    }
    content.set(RequestContent.MULTIPART, media);
    return body.put("required", !required.isEmpty());
  }
}
