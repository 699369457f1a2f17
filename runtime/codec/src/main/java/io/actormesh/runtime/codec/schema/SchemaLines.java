package io.actormesh.runtime.codec.schema;

import io.actormesh.runtime.codec.TypeChanges;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Flattens stored types into lines of the form {@code path: type}, and compares such lines. */
public final class SchemaLines {
  private static final String SEPARATOR = ": ";
  private static final String CONSTANT = "constant ";
  private static final String RECORD = "record";

  private final boolean withAliases;
  private final Set<String> lines = new TreeSet<>();
  private final Set<Shape> enclosing = new HashSet<>();

  /** The scalar type as which the value at each path is read. */
  private final Map<String, String> scalars = new HashMap<>();

  private final Map<String, CompositeShape> records = new TreeMap<>();
  private final Set<String> removedFields = new HashSet<>();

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

  public Set<String> all() {
    return lines;
  }

  /** Describes the lines of an earlier release whose data cannot be read. */
  public List<String> findProblems(List<String> stored) {
    List<String> problems = new ArrayList<>();
    for (String line : stored) {
      String path = pathOf(line);
      String type = line.substring(Math.min(line.length(), path.length() + SEPARATOR.length()));
      String now = scalars.get(path);
      String before = type.startsWith(CONSTANT) ? "enum" : type;
      boolean converts = now != null && isScalar(type) && TypeChanges.isLossless(before, now);
      if (!lines.contains(line) && !converts && !isRemoved(path)) {
        problems.add(now == null || !isScalar(type) ? line : line + " (now " + now + ")");
      }
    }
    Set<String> storedLines = new HashSet<>(stored);
    Set<String> paths = new HashSet<>();
    stored.forEach(line -> paths.add(pathOf(line).replaceAll("(\\[]|\\{key}|\\{value})+$", "")));
    records.forEach(
        (path, shape) -> {
          if (storedLines.contains(path + SEPARATOR + RECORD)) {
            problems.addAll(rejectedDefaults(path, shape, paths));
            problems.addAll(mergedFields(path, shape, paths));
          }
        });
    return problems;
  }

  private static String pathOf(String line) {
    int end = line.indexOf(SEPARATOR);
    return end < 0 ? line : line.substring(0, end);
  }

  private static boolean isScalar(String type) {
    return !type.equals(RECORD) && !type.equals("sealed interface");
  }

  private boolean isRemoved(String path) {
    return removedFields.stream()
        .anyMatch(
            field ->
                path.startsWith(field)
                    && (path.length() == field.length()
                        || !Character.isJavaIdentifierPart(path.charAt(field.length()))));
  }

  private List<String> rejectedDefaults(String path, CompositeShape shape, Set<String> stored) {
    List<List<String>> aliases = Aliases.ofComponents(shape);
    Map<Integer, String> added = new TreeMap<>();
    for (int i = 0; i < aliases.size(); i++) {
      String name = shape.components().get(i).name();
      if (names(name, aliases.get(i)).noneMatch(each -> stored.contains(path + "." + each))) {
        added.put(i, name);
      }
    }
    return added.isEmpty() || TypeChanges.acceptsDefaults(shape, added::containsKey)
        ? List.of()
        : List.of(
            path + ": the constructor rejects the defaults of the added fields " + added.values());
  }

  /** Finds the stored fields that one field with an alias would replace together. */
  private List<String> mergedFields(String path, CompositeShape shape, Set<String> stored) {
    List<List<String>> aliases = Aliases.ofComponents(shape);
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < aliases.size(); i++) {
      String name = shape.components().get(i).name();
      List<String> merged =
          names(name, aliases.get(i)).filter(each -> stored.contains(path + "." + each)).toList();
      if (merged.size() > 1) {
        problems.add(path + ": " + name + " can hold only one of the fields " + merged);
      }
    }
    return problems;
  }

  private void add(String parent, String name, List<String> aliases, Shape shape) {
    names(name, aliases).forEach(each -> add(parent + each, shape));
  }

  private void add(String path, Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      lines.add(path + SEPARATOR + scalar.name());
      scalars.put(path, scalar.name());
    } else if (shape instanceof Shape.Constants constants) {
      for (Enum<?> constant : constants.constants()) {
        names(constant.name(), Aliases.ofConstant(constant))
            .forEach(name -> lines.add(path + SEPARATOR + CONSTANT + name));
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
    lines.add(path + SEPARATOR + (shape instanceof UnionShape ? "sealed interface" : RECORD));
    Shape wrapped = TypeChanges.wrapped(shape);
    if (withAliases && wrapped != null) {
      add(path, wrapped);
    }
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
