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
