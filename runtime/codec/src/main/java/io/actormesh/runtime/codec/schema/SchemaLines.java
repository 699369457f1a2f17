package io.actormesh.runtime.codec.schema;

import static io.actormesh.runtime.codec.schema.SchemaPaths.SEPARATOR;

import io.actormesh.runtime.codec.jackson.TypeChanges;
import io.actormesh.runtime.contract.AcceptedChange;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Flattens stored types into lines of the form {@code path: type}. */
public final class SchemaLines {
  static final String CONSTANT = "constant ";
  static final String RECORD = "record";
  static final String UNION = "sealed interface";
  static final String LIST = "list";

  /**
   * The number of lines after which a type is described only once. Types that refer to each other
   * have exponentially many paths.
   */
  private static final int MAX_EXPANDED_LINES = 10_000;

  final Set<String> lines = new TreeSet<>();

  /** The shape at each path, without {@code Optional}. */
  final Map<String, Shape> shapes = new HashMap<>();

  /** The scalar type as which the value at each path is read. */
  final Map<String, String> scalars = new HashMap<>();

  final Map<String, CompositeShape> records = new TreeMap<>();

  /** The paths at which a type is not described again, each with the path of its description. */
  final Map<String, String> references = new HashMap<>();

  final Set<String> removedFields = new TreeSet<>();
  final Set<String> accepted = new TreeSet<>();
  private final boolean withAliases;
  private final Map<Shape, String> enclosing = new HashMap<>();
  private final Map<Shape, String> described = new HashMap<>();

  private SchemaLines(List<StoredType> types, boolean withAliases) {
    this.withAliases = withAliases;
    for (StoredType type : types) {
      List<String> former = FormerNames.qualified(type.service(), type.shape().rawType());
      add("", type.service() + "/" + type.name(), former, type.shape());
    }
  }

  /** Returns the schema with which the types write values. */
  public static SchemaLines current(List<StoredType> types) {
    return new SchemaLines(types, false);
  }

  /** Returns the schema of all values that the types can read, including their aliases. */
  public static SchemaLines readable(List<StoredType> types) {
    return new SchemaLines(types, true);
  }

  /** Returns the lines in ascending order. */
  public List<String> all() {
    return List.copyOf(lines);
  }

  /** Returns the paths of the fields that are declared as removed, in ascending order. */
  public List<String> removedFields() {
    return List.copyOf(removedFields);
  }

  /** Returns the paths in the {@link AcceptedChange} annotations of the types. */
  public Set<String> acceptedChanges() {
    return Set.copyOf(accepted);
  }

  /** Returns whether these types read the stored type to which a line belongs. */
  public boolean hasTypeOf(String line) {
    return shapes.containsKey(storedTypeOf(line));
  }

  /** Returns the stored type to which a line or a path belongs, such as {@code account/event}. */
  public static String storedTypeOf(String line) {
    return SchemaPaths.segments(SchemaPaths.pathOf(line)).get(0);
  }

  /** Describes the lines of an earlier release whose data cannot be read. */
  public List<SchemaProblem> findProblems(Collection<String> stored) {
    return new SchemaComparison(this, stored).findProblems();
  }

  private void add(String parent, String name, List<String> aliases, Shape shape) {
    names(name, aliases).forEach(each -> add(parent + each, shape));
  }

  private void add(String path, Shape shape) {
    if (shape instanceof Shape.Maybe optional) {
      add(path, optional.value());
      return;
    }
    shapes.putIfAbsent(path, shape);
    AcceptedChange change = shape.rawType().getAnnotation(AcceptedChange.class);
    if (change != null) {
      accepted.addAll(List.of(change.value()));
    }
    if (shape instanceof Shape.Scalar scalar) {
      lines.add(path + SEPARATOR + scalar.name());
      scalars.put(path, scalar.name());
    } else if (shape instanceof Shape.Constants constants) {
      for (Enum<?> constant : constants.constants()) {
        names(constant.name(), withAliases ? Aliases.ofConstant(constant) : List.of())
            .forEach(name -> lines.add(path + SEPARATOR + CONSTANT + name));
      }
    } else if (shape instanceof Shape.Items items) {
      if (items.rawType() != Set.class) {
        lines.add(path + SEPARATOR + LIST);
      }
      add(path + "[]", items.element());
    } else if (shape instanceof Shape.Entries entries) {
      add(path + "{key}", entries.key());
      add(path + "{value}", entries.value());
    } else {
      addStructure(path, shape);
    }
  }

  private void addStructure(String path, Shape shape) {
    lines.add(path + SEPARATOR + (shape instanceof UnionShape ? UNION : RECORD));
    Shape wrapped = TypeChanges.wrapped(shape);
    if (withAliases && wrapped != null) {
      add(path, wrapped);
    }
    String earlier = (lines.size() > MAX_EXPANDED_LINES ? described : enclosing).get(shape);
    if (earlier != null) {
      references.put(path, earlier);
      return;
    }
    described.putIfAbsent(shape, path);
    enclosing.put(shape, path);
    if (shape instanceof UnionShape union) {
      for (UnionShape.Member member : union.members()) {
        add(
            path + "/",
            member.name(),
            FormerNames.ofType(member.shape().rawType()),
            member.shape());
      }
    } else if (shape instanceof CompositeShape record) {
      addFields(path, record);
    }
    enclosing.remove(shape);
  }

  private void addFields(String path, CompositeShape record) {
    records.put(path, record);
    Set<String> removed = new HashSet<>(Aliases.removedFields(record));
    List<List<String>> aliases = Aliases.ofComponents(record);
    for (int i = 0; i < aliases.size(); i++) {
      CompositeShape.Component field = record.components().get(i);
      add(path + ".", field.name(), aliases.get(i), field.shape());
      names(field.name(), aliases.get(i)).forEach(removed::remove);
    }
    removed.forEach(name -> removedFields.add(path + "." + name));
  }

  private Stream<String> names(String name, List<String> aliases) {
    return Stream.concat(Stream.of(name), withAliases ? aliases.stream() : Stream.empty());
  }
}
