package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.contract.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Generates the OpenAPI 3.1 document of an ingress. Version 3.1 is used because its schemas are
 * standard JSON Schema, which can directly express nullable values, references with descriptions,
 * map keys and base64 strings.
 *
 * <p>Routes whose paths differ only in parameter names share one path, which uses the names of the
 * first route. The GET routes of a streaming operation list the response 101, and a resumable
 * stream lists the header {@code Last-Event-ID}.
 */
public final class OpenApi {
  private final ApiInfo info;
  private final Javadocs docs = new Javadocs();
  private final Schemas schemas = new Schemas(docs);
  private final ProblemResponses problems;
  private final OperationWriter operations;

  private OpenApi(ApiInfo info) {
    this.info = info;
    this.problems = new ProblemResponses(info, schemas);
    this.operations = new OperationWriter(info, schemas, problems, docs);
    if (info.errors().flatMap(MappedErrors::body).isEmpty()) {
      schemas.define(ProblemResponses.SCHEMA, ProblemResponses.schema());
    }
  }

  /** Returns the document as JSON. The output does not depend on the order of the routes. */
  public static byte[] document(ApiInfo info, Collection<ApiRoute> routes) {
    List<ApiRoute> sorted = new ArrayList<>(routes);
    sorted.sort(
        Comparator.comparing(ApiRoute::service)
            .thenComparing(route -> route.operation().name())
            .thenComparing(ApiRoute::path)
            .thenComparing(ApiRoute::method));
    return JsonTrees.bytes(new OpenApi(info).write(sorted));
  }

  private ObjectNode write(List<ApiRoute> routes) {
    schemas.declare(routes.stream().<Operation<?>>map(ApiRoute::operation).toList());
    routes.forEach(route -> route.id().ifPresent(operations::reserveId));
    ObjectNode document = JsonTrees.object("openapi", "3.1.0");
    document.set("info", JsonTrees.object("title", info.title()).put("version", info.version()));
    document.putArray("servers").add(JsonTrees.object("url", info.server()));
    document.set("tags", tags(routes));
    document.set("paths", paths(routes));
    ObjectNode components = JsonTrees.object();
    components.set("schemas", schemas.defined());
    components.set("responses", problems.responses());
    components.set("parameters", OpenApiHeaders.parameters(info));
    components.set("headers", OpenApiHeaders.responseHeaderDefinitions());
    if (!info.security().isEmpty()) {
      addSecurity(document, components);
    }
    document.set("components", components);
    return document;
  }

  private ArrayNode tags(List<ApiRoute> routes) {
    Map<String, Class<?>> services = new TreeMap<>();
    routes.forEach(route -> services.put(route.service(), route.protocol()));
    ArrayNode tags = JsonTrees.object().arrayNode();
    services.forEach(
        (service, protocol) -> {
          // Use the Javadoc of the protocol type as the description of the service.
          Optional<String> text = docs.of(protocol);
          tags.add(Schemas.withDescription(JsonTrees.object("name", service), text));
        });
    return tags;
  }

  /**
   * Builds the {@code paths} object. Routes whose paths differ only in their parameter names share
   * one path item, as OpenAPI requires.
   */
  private ObjectNode paths(List<ApiRoute> routes) {
    Map<String, ApiRoute> firstOfShape = new LinkedHashMap<>();
    ObjectNode paths = JsonTrees.object();
    for (ApiRoute route : routes) {
      ApiRoute first = firstOfShape.computeIfAbsent(route.shape(), shape -> route);
      ObjectNode path = paths.withObjectProperty(first.path());
      path.set(
          route.method().toLowerCase(java.util.Locale.ROOT),
          operations.write(route, first.pathParameters()));
    }
    return paths;
  }

  private void addSecurity(ObjectNode document, ObjectNode components) {
    ObjectNode schemes = JsonTrees.object();
    ArrayNode requirements = document.putArray("security");
    for (ApiSecurity security : info.security()) {
      ObjectNode scheme = JsonTrees.object();
      switch (security.kind()) {
        case JWT -> scheme.put("type", "http").put("scheme", "bearer").put("bearerFormat", "JWT");
        case OPEN_ID -> {
          scheme.put("type", "openIdConnect").put("openIdConnectUrl", security.header());
          security.clientId().ifPresent(id -> scheme.put("x-client-id", id));
          security.audience().ifPresent(audience -> scheme.put("x-audience", audience));
        }
        case HTTP -> scheme.put("type", "http").put("scheme", security.header());
        case API_KEY ->
            scheme.put("type", "apiKey").put("in", "header").put("name", security.header());
        case COOKIE ->
            scheme.put("type", "apiKey").put("in", "cookie").put("name", security.header());
      }
      if (schemes.has(security.name())) {
        continue;
      }
      schemes.set(security.name(), scheme);
      requirements.add(JsonTrees.object().set(security.name(), JsonTrees.object().arrayNode()));
    }
    if (info.anonymous()) {
      requirements.addObject();
    }
    components.set("securitySchemes", schemes);
  }
}
