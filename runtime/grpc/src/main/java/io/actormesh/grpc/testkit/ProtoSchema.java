package io.actormesh.grpc.testkit;

import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.IngressRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares the gRPC service of a contract with the {@code .proto} file from which its clients were
 * generated. A renamed field is otherwise noticed only when requests fail.
 *
 * <pre>{@code
 * ProtoSchema.of(Orders.CONTRACT).assertCanServe(Path.of("src/test/resources/orders.proto"));
 * }</pre>
 *
 * <h2>Methods</h2>
 *
 * <ul>
 *   <li>The request of a unary method is {@code <Method>Request}, with one field per component.
 *   <li>The response is {@code google.protobuf.Empty} for a one-way message, {@code Done} and
 *       {@code NotUsed}, and {@code T} for {@code StatusReply<T>}.
 *   <li>A reply of type {@code Source<T, NotUsed>} is a server stream of {@code T}, and such a
 *       component is a client stream of {@code T}. If the message has other components, the client
 *       streams {@code <Method>Request} instead, which is a {@code oneof}. Its first message sets
 *       {@code head}, which has the other components, and each later message sets {@code element}.
 *   <li>A reply or element that is not a message is wrapped in one, such as {@code LongValue}, with
 *       the field {@code value}.
 *   <li>An idempotent operation has {@code option idempotency_level = IDEMPOTENT}.
 *   <li>Internal operations and those with other actor references have no method.
 * </ul>
 *
 * <h2>Types</h2>
 *
 * <ul>
 *   <li>{@code boolean}, {@code int}, {@code long}, {@code float}, {@code double}, {@code String}
 *       and {@code byte[]} are {@code bool}, {@code int32}, {@code int64}, {@code float}, {@code
 *       double}, {@code string} and {@code bytes}.
 *   <li>{@code byte}, {@code short} and {@code Year} are {@code int32}. A value that is out of
 *       range is rejected.
 *   <li>{@code Instant} is {@code google.protobuf.Timestamp}, limited to the years 1 to 9999.
 *       {@code Duration} is {@code google.protobuf.Duration}, limited to 10,000 years.
 *   <li>{@code char}, {@code char[]}, {@code BigDecimal}, {@code UUID} and all other values are a
 *       {@code string} with the same text as in JSON.
 *   <li>A record or class is a message. A generic type has one message for each list of type
 *       arguments, such as {@code PageOfLine}.
 *   <li>An interface or a class with subclasses is a message with a {@code oneof} named {@code
 *       kind}, which has a field for each subtype.
 *   <li>An enum's values are prefixed with its name, as in {@code STATE_BOOKED}, and the value 0 is
 *       {@code STATE_UNSPECIFIED}. An enum that is a message or a subtype is a message with the
 *       field {@code value}, or without fields if it has one constant.
 *   <li>An {@code Optional}, a {@code @Nullable} component and a Kotlin parameter with a default
 *       are {@code optional} fields.
 *   <li>Lists, sets and other primitive arrays are {@code repeated} fields. A map is a {@code map},
 *       in which a key that is not a boolean, an integer or a string is a {@code string} with its
 *       JSON text.
 *   <li>A collection or {@code Optional} inside another is a wrapper message, such as {@code
 *       ListOfLine} with the field {@code values}, or {@code OptionalString} with the field {@code
 *       value}.
 * </ul>
 *
 * <h2>Absent fields</h2>
 *
 * <ul>
 *   <li>A number, {@code bool}, {@code String} or {@code byte[]} is zero, false or empty. A message
 *       or an enum is rejected.
 *   <li>Another value that is carried as a {@code string} is parsed from the empty text, which is
 *       valid only for a {@code URI} and {@code char[]}.
 *   <li>An {@code optional} field is {@code Optional.empty()}, null, the Kotlin default, or the
 *       initial value of a class's field.
 *   <li>A {@code repeated} or {@code map} field is empty, even if the component has a Kotlin
 *       default or an initial value.
 * </ul>
 *
 * <h2>Invalid fields</h2>
 *
 * <p>If a field occurs several times, the last scalar or {@code oneof} member wins, messages are
 * merged, and collections are concatenated. Numeric collections can be packed or unpacked. The
 * following fail with {@code INVALID_ARGUMENT}:
 *
 * <ul>
 *   <li>An exception from a constructor, a duplicate element in a set, {@code NaN} or an infinite
 *       number, as in JSON.
 *   <li>An unknown field, unless {@code @JsonIgnoreProperties} on its type or {@code
 *       actormesh.ingress.unknown-input = ignore} permits it.
 *   <li>An unknown enum value, or a {@code oneof} without a known member.
 *   <li>A field with the wrong wire type, or text that is not UTF-8.
 *   <li>More than 100 levels of nested messages.
 *   <li>A message or stream element that violates an enforced Bean Validation constraint.
 * </ul>
 *
 * <h2>Hidden fields</h2>
 *
 * <ul>
 *   <li>A field that is ignored, or private without accessors, is not in the file, and is never
 *       read or written.
 *   <li>Responses omit a write-only field. A read-only field, or a getter without a field, is
 *       ignored in requests.
 *   <li>A field that is excluded from JSON requests is still a field of the request if a route
 *       binds it to a path parameter, a query parameter or the body.
 *   <li>A field that is bound to a header or cookie is not in the file, and only metadata can set
 *       it.
 *   <li>If the type of a getter differs from its field, responses have a separate field with the
 *       suffix {@code _output}.
 *   <li>With {@code @JsonValue}, responses have only the field {@code value}. Requests use it too
 *       if the type can be created from it.
 *   <li>With a delegating {@code @JsonCreator} whose parameter is not the {@code @JsonValue},
 *       requests have only the field {@code input}.
 * </ul>
 *
 * <h2>Names</h2>
 *
 * <p>The service {@code web-shop} is {@code web_shop.v1.WebShop}, and its operation {@code
 * add-item} is the method {@code AddItem}. Fields are in snake case, and their {@code json_name} is
 * the Java name. Annotations that rename a field or constant have no effect.
 *
 * <p>If two types have the same simple name, or a type has the name of the service, the enclosing
 * class or the last part of the package is prepended, as in {@code SalesItem} and {@code
 * StockItem}. If the names still collide, a hash is appended. If two fields or enum values differ
 * only in case, underscores or non-ASCII characters, the number is appended to each name. These
 * names never affect the wire format, so resolving a collision changes only the generated code.
 */
public final class ProtoSchema {

  private final String text;

  private ProtoSchema(ExposedService<?> service) {
    this.text = ServiceSchema.of(service).protoText();
  }

  /** Creates the schema of a contract that is exposed with only its default routes. */
  public static ProtoSchema of(ServiceContract<?> contract) {
    return new ProtoSchema(ExposedService.of(contract));
  }

  /** Creates the schema of a contract that is exposed with the given routes. */
  public static <C> ProtoSchema of(ServiceContract<C> contract, IngressRoutes<C> routes) {
    return new ProtoSchema(ExposedService.of(contract, routes));
  }

  /** Writes the {@code .proto} file that a node would serve. */
  public void writeTo(Path file) throws IOException {
    Files.writeString(file, text);
  }

  /**
   * Asserts that every method, field and enum value in a file still exists with the same number and
   * type. The file must come from {@link #writeTo} or from a node.
   *
   * <p>Renaming a record that is not a subtype is compatible. Renaming a component, constant or
   * subtype needs {@code @ProtoNumber}. Changing {@code T} to {@code Optional<T>} is compatible,
   * except that the zero or empty value of an existing client arrives as {@code Optional.empty()}.
   * Requests that set a removed component with a {@code @ProtoNumber} fail unless its type has
   * {@code @JsonIgnoreProperties(ignoreUnknown = true)}.
   *
   * <p>Adding or removing an {@code Optional} around a collection, another {@code Optional} or a
   * reply that is a message is incompatible, because it adds or removes a wrapper message. So is
   * adding the first component next to a {@code Source} or removing the last one, because the
   * stream gains or loses its {@code head}. Adding or removing {@code @JsonValue} is incompatible,
   * as it is for JSON.
   *
   * <p>The file has no {@code reserved} declarations, so {@code buf breaking} reports a removed
   * field even though its number is not reused.
   */
  public void assertCanServe(Path published) throws IOException {
    List<String> lost =
        new ProtoDeclarations(Files.readString(published)).missingFrom(new ProtoDeclarations(text));
    if (!lost.isEmpty()) {
      throw new AssertionError(
          "The contract no longer serves the clients of "
              + published
              + ":\n  "
              + String.join("\n  ", lost)
              + "\n"
              + "Give each renamed element its published number with @ProtoNumber, and restore any"
              + " changed types. If you removed an element on purpose, delete its line from the"
              + " file, and name a field that clients still send in @JsonIgnoreProperties.");
    }
  }
}
