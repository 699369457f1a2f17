package io.actormesh.runtime.ingress.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.test.RandomValues;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the OpenAPI schemas match the JSON that the ingress reads and writes. Also checks that
 * the schema validators used by these tests detect invalid input.
 */
class OpenApiSchemasTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ApiInfo INFO = new ApiInfo("zoo", "1.2.3", "/", true, true, List.of());
  private static final SchemaRegistry SCHEMAS =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
  private static final int TRIES = 100;

  private final JsonMessages messages = new JsonMessages();
  private final RandomValues values = new RandomValues(new Random(3), false);

  /**
   * Replaces the member at {@code pointer} with an invalid value, or removes the member if {@code
   * replacement} is null, and expects a validation error.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/info/title|",
        "/info|",
        "/paths/~1zoo~1find/post/responses|",
        "/paths/~1zoo~1find/post/responses/200/description|",
        "/paths/~1zoo~1find/post/requestBody/content|",
        "/paths/~1find~1{id}/get/parameters/0/name|",
        "/paths/~1find~1{id}/get/parameters/0/in|       \"nowhere\"",
        "/paths/~1find~1{id}/get/parameters|            {}",
        "/components/schemas/Tree/properties|           []",
      })
  void documentValidatorDetectsInvalidDocument(String pointer, String replacement)
      throws IOException {
    JsonNode document = document();
    int last = pointer.lastIndexOf('/');
    JsonNode parent = document.at(pointer.substring(0, last));
    String name = pointer.substring(last + 1).replace("~1", "/");
    assertThat(parent.has(name)).isTrue();
    if (replacement == null) {
      ((ObjectNode) parent).remove(name);
    } else {
      ((ObjectNode) parent).set(name, JSON.readTree(replacement));
    }
    assertThat(
            new OpenAPIV3Parser()
                .readContents(document.toString(), List.of(), new ParseOptions())
                .getMessages())
        .isNotEmpty();
  }

  @Test
  void everySchemaConformsToMetaSchema() throws IOException {
    Schema metaSchema =
        SCHEMAS.getSchema(SchemaLocation.of(SpecificationVersion.DRAFT_2020_12.getDialectId()));
    List<JsonNode> all = document().findValues("schema");
    document().at("/components/schemas").forEach(all::add);

    assertThat(all)
        .hasSizeGreaterThan(50)
        .allSatisfy(schema -> assertThat(metaSchema.validate(schema)).isEmpty());
    for (String invalid :
        List.of("{\"type\":\"text\"}", "{\"required\":\"a\"}", "{\"items\":[]}")) {
      assertThat(metaSchema.validate(JSON.readTree(invalid))).as(invalid).isNotEmpty();
    }
  }

  @Test
  void repliesConformToTheirSchemas() throws IOException {
    int replies = 0;
    for (Operation<?> operation : Zoo.CONTRACT.operations()) {
      JsonNode content = post(operation).at("/responses/200/content/application~1json/schema");
      Shape reply = operation.reply().orElse(null);
      if (reply != null && !operation.streamsReply() && !content.isMissingNode()) {
        Schema schema = standalone(content);
        for (int i = 0; i < TRIES; i++) {
          assertConforms(schema, messages.writeReply(operation, values.value(reply)));
        }
        replies++;
      }
    }
    assertThat(replies).isGreaterThan(4);
  }

  @Test
  void messagesConformToTheirSchemasAndUnknownFieldsDoNot() throws IOException {
    int read = 0;
    for (Operation<?> operation : Zoo.CONTRACT.operations()) {
      JsonNode content = post(operation).at("/requestBody/content/application~1json/schema");
      if (!operation.streamsArgument() && !operation.name().equals("picky")) {
        read += checkMessages(operation, standalone(content));
      }
    }
    assertThat(read).isGreaterThan(8 * TRIES);
  }

  private <C> int checkMessages(Operation<C> operation, Schema schema) throws IOException {
    for (int i = 0; i < TRIES; i++) {
      C message = operation.create(values.fields(operation.message()), null);
      byte[] json = messages.writeMessage(operation, message);
      assertConforms(schema, json);
      ObjectNode withUnknownField = ((ObjectNode) JSON.readTree(json)).put("unheard-of", 1);
      assertThat(schema.validate(withUnknownField)).as(withUnknownField.toString()).isNotEmpty();
    }
    return TRIES;
  }

  /**
   * Verifies that the validator rejects invalid values. Each argument is a schema name followed by
   * a JSON value that violates that schema.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Tree {}",
        "Tree {\"name\":1}",
        "Tree {\"name\":\"a\",\"children\":[{}]}",
        "Tree {\"name\":\"a\",\"parent\":\"b\"}",
        "CreditCard {\"number\":null}",
        "Pay {\"cash\":{}}",
        "Pay {\"credit-card\":{\"number\":\"1\"},\"split\":{}}",
        "Line {\"a\":1.5}",
      })
  void schemaRejectsInvalidValue(String invalid) throws IOException {
    String[] parts = invalid.split(" ", 2);
    Schema schema = standalone(document().at("/components/schemas/" + parts[0]));

    assertThat(schema.validate(JSON.readTree(parts[1]))).isNotEmpty();
  }

  private static void assertConforms(Schema schema, byte[] json) throws IOException {
    assertThat(schema.validate(JSON.readTree(json))).as(new String(json, UTF_8)).isEmpty();
  }

  private static JsonNode document() throws IOException {
    return JSON.readTree(OpenApi.document(INFO, Zoo.routes()));
  }

  private static JsonNode post(Operation<?> operation) throws IOException {
    return document().path("paths").path("/zoo/" + operation.name()).path("post");
  }

  /** Compiles a schema together with the document's components, so that its references resolve. */
  private static Schema standalone(JsonNode schema) throws IOException {
    ObjectNode copy = schema.deepCopy();
    copy.set("components", document().path("components"));
    return SCHEMAS.getSchema(copy);
  }
}
