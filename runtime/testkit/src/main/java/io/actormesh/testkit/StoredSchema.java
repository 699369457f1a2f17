package io.actormesh.testkit;

import io.actormesh.runtime.codec.schema.SchemaLines;
import io.actormesh.runtime.codec.schema.SchemaProblem;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.node.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the types that a service stores with those of an earlier release. It finds the changes
 * that would make stored data unreadable, for which a node rejects the new release at startup.
 *
 * <pre>{@code
 * StoredSchema schema = StoredSchema.of("cart", Cart.Event.class, Cart.Contents.class);
 * schema.writeTo(Path.of("src/test/resources/cart.stored"));       // for each release; commit the file
 * schema.assertCanRead(Path.of("src/test/resources/cart.stored")); // in a test
 * }</pre>
 */
public final class StoredSchema {

  private final List<StoredType> types;
  private final List<String> steps;

  private StoredSchema(List<StoredType> types) {
    this(types, List.of());
  }

  private StoredSchema(List<StoredType> types, List<String> steps) {
    this.types = types;
    this.steps = steps;
  }

  /** Creates the schema of the types that a service passes to {@code storing(...)}. */
  public static StoredSchema of(String service, Class<?>... types) {
    return new StoredSchema(StoredType.of(service, List.of(types)));
  }

  /** Creates the schema of stored types that need the type conversions of the contract. */
  public static StoredSchema of(ServiceContract<?> service, Class<?>... types) {
    return new StoredSchema(StoredType.of(service.name(), List.of(types), service.conversions()));
  }

  /** Creates the schema of a workflow: its state, its signals, and the names of its steps. */
  public static StoredSchema of(Workflow<?> workflow) {
    return new StoredSchema(workflow.plan().storedTypes(), workflow.plan().storedSteps());
  }

  /** Writes the schema as text, with one line for each type, field and enum constant. */
  public void writeTo(Path file) throws IOException {
    Files.write(
        file, Stream.concat(SchemaLines.current(types).all().stream(), steps.stream()).toList());
  }

  /**
   * Asserts that the current types can read data stored with the schema in the given file, which
   * {@link #writeTo} wrote. Every type, field and enum constant in the file must still exist, under
   * the same name or a {@link io.actormesh.runtime.contract.FormerName}, and with a type that can
   * hold all of its values. Constructors must accept the defaults of added fields.
   */
  public void assertCanRead(Path file) throws IOException {
    List<String> stored =
        Files.readAllLines(file).stream()
            .filter(line -> !line.isBlank() && !steps.contains(line))
            .toList();
    List<SchemaProblem> problems = SchemaLines.readable(types).findProblems(stored);
    List<String> lost = problems.stream().map(SchemaProblem::entry).toList();
    if (!lost.isEmpty()) {
      throw new AssertionError(
          "Stored data with the following schema entries can no longer be read:\n  "
              + String.join("\n  ", lost)
              + "\n"
              + (steps.isEmpty()
                  ? ""
                  : "Keep the steps that running instances may need, with formerName(...) or retired(). ")
              + "Annotate renamed elements with @FormerName, and restore any changed types. Keep"
              + " listing a record that has become a subtype of another stored type. If you"
              + " removed a field on purpose, name it in @JsonIgnoreProperties. If another change"
              + " affects no stored value, declare it with @AcceptedChange: "
              + problems.stream().map(SchemaProblem::path).distinct().toList()
              + ". The earlier schema is in "
              + file
              + ".");
    }
  }
}
