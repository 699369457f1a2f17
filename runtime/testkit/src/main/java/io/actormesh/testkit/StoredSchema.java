package io.actormesh.testkit;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the types that a service stores with those of an earlier release. A renamed field is
 * otherwise read as zero or null without any error.
 *
 * <pre>{@code
 * StoredSchema schema = StoredSchema.of("cart", Cart.Event.class, Cart.Contents.class);
 * schema.writeTo(Path.of("src/test/resources/cart.stored"));       // for each release; commit the file
 * schema.assertCanRead(Path.of("src/test/resources/cart.stored")); // in a test
 * }</pre>
 */
public final class StoredSchema {

  private final List<StoredType> types;

  private StoredSchema(List<StoredType> types) {
    this.types = types;
  }

  /** Creates the schema of the types that a service passes to {@code storing(...)}. */
  public static StoredSchema of(String service, Class<?>... types) {
    return new StoredSchema(StoredType.of(service, List.of(types)));
  }

  /** Creates the schema of stored types that need the type conversions of the contract. */
  public static StoredSchema of(ServiceContract<?> service, Class<?>... types) {
    return new StoredSchema(StoredType.of(service.name(), List.of(types), service.conversions()));
  }

  /** Writes the schema as text, with one line for each type, field and enum constant. */
  public void writeTo(Path file) throws IOException {
    Files.write(file, new Lines(false).of(types));
  }

  /**
   * Asserts that the current types can read data stored with the schema in the given file, which
   * {@link #writeTo} wrote. Every type, field and enum constant in the file must still exist with
   * the same type, under the same name or a {@link io.actormesh.runtime.contract.FormerName}.
   */
  public void assertCanRead(Path file) throws IOException {
    List<String> lost = new ArrayList<>(Files.readAllLines(file));
    lost.removeAll(new Lines(true).of(types));
    lost.removeIf(String::isBlank);
    if (!lost.isEmpty()) {
      throw new AssertionError(
          "Stored data with the following schema entries can no longer be read:\n  "
              + String.join("\n  ", lost)
              + "\n"
              + "Annotate renamed elements with @FormerName, and restore any changed types. If you"
              + " removed an element on purpose, delete its lines from "
              + file
              + ".");
    }
  }

  /** Flattens types into lines of the form {@code path: type}. */
  private static final class Lines {

    private final boolean withFormerNames;
    private final Set<String> lines = new TreeSet<>();
    private final Set<Shape> enclosing = new HashSet<>();

    Lines(boolean withFormerNames) {
      this.withFormerNames = withFormerNames;
    }

    Set<String> of(List<StoredType> types) {
      for (StoredType type : types) {
        List<String> former = FormerNames.qualified(type.service(), type.shape().rawType());
        add("", type.service() + "/" + type.name(), former, type.shape());
      }
      return lines;
    }

    private void add(String parent, String name, List<String> formerNames, Shape shape) {
      names(name, formerNames).forEach(each -> add(parent + each, shape));
    }

    private void add(String path, Shape shape) {
      if (shape instanceof Shape.Scalar scalar) {
        lines.add(path + ": " + scalar.name());
      } else if (shape instanceof Shape.Constants constants) {
        for (Enum<?> constant : constants.constants()) {
          names(constant.name(), FormerNames.ofConstant(constant))
              .forEach(name -> lines.add(path + ": constant " + name));
        }
      } else if (shape instanceof Shape.Maybe optional) {
        add(path, optional.value());
      } else if (shape instanceof Shape.Items items) {
        add(path + "[]", items.element());
      } else if (shape instanceof Shape.Entries entries) {
        add(path + "{key}", entries.key());
        add(path + "{value}", entries.value());
      } else {
        addStructure(path, shape);
      }
    }

    private void addStructure(String path, Shape shape) {
      lines.add(path + (shape instanceof UnionShape ? ": sealed interface" : ": record"));
      // Stop at a recursive reference, because the type has already been described at its first
      // occurrence.
      if (!enclosing.add(shape)) {
        return;
      }
      if (shape instanceof UnionShape union) {
        for (UnionShape.Member member : union.members()) {
          add(
              path + "/",
              member.name(),
              FormerNames.ofType(member.shape().rawType()),
              member.shape());
        }
      } else if (shape instanceof CompositeShape record) {
        for (CompositeShape.Component field : record.components()) {
          add(
              path + ".",
              field.name(),
              FormerNames.ofComponent(record, record.components().indexOf(field)),
              field.shape());
        }
      }
      enclosing.remove(shape);
    }

    private List<String> names(String name, List<String> formerNames) {
      List<String> names = new ArrayList<>(List.of(name));
      if (withFormerNames) {
        names.addAll(formerNames);
      }
      return names;
    }
  }
}
