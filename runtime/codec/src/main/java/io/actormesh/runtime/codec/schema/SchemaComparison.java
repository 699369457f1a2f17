package io.actormesh.runtime.codec.schema;

import static io.actormesh.runtime.codec.schema.SchemaLines.CONSTANT;
import static io.actormesh.runtime.codec.schema.SchemaLines.LIST;
import static io.actormesh.runtime.codec.schema.SchemaLines.RECORD;
import static io.actormesh.runtime.codec.schema.SchemaLines.UNION;
import static io.actormesh.runtime.codec.schema.SchemaPaths.SEPARATOR;

import io.actormesh.runtime.codec.jackson.TypeChanges;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the schema that an earlier release has stored with the schema that this release can
 * read. Both consist of {@link SchemaLines lines} of the form {@code path: type}.
 */
final class SchemaComparison {
  private final SchemaLines readable;

  /** The earlier lines, each with the form that it has among the readable lines. */
  private final Map<String, String> stored = new LinkedHashMap<>();

  /** The paths of the earlier types and fields. */
  private final Set<String> storedPaths = new HashSet<>();

  SchemaComparison(SchemaLines readable, Collection<String> lines) {
    this.readable = readable;
    for (String line : lines) {
      String path = resolve(SchemaPaths.pathOf(line));
      stored.put(line, path + SEPARATOR + SchemaPaths.typeOf(line));
      storedPaths.add(path.replaceAll("(\\[]|\\{key}|\\{value})+$", ""));
    }
  }

  /**
   * Replaces each part of a path that refers to a type with the path of that type's description.
   */
  private String resolve(String path) {
    String resolved = "";
    for (String segment : SchemaPaths.segments(path)) {
      resolved = readable.references.getOrDefault(resolved, resolved) + segment;
    }
    return resolved;
  }

  List<SchemaProblem> findProblems() {
    List<SchemaProblem> problems = new ArrayList<>();
    stored.forEach(
        (entry, line) -> {
          if (!readable.lines.contains(line)) {
            check(entry, SchemaPaths.pathOf(line), SchemaPaths.typeOf(line))
                .ifPresent(problems::add);
          }
        });
    Set<String> storedLines = new HashSet<>(stored.values());
    readable.records.forEach(
        (path, shape) -> {
          if (storedLines.contains(path + SEPARATOR + RECORD)) {
            checkFields(path, shape, problems);
          }
        });
    readable.shapes.forEach(
        (path, shape) -> {
          if (shape instanceof Shape.Constants constants) {
            checkConstants(path, constants, storedLines, problems);
          }
        });
    problems.removeIf(problem -> readable.accepted.contains(problem.path()));
    return problems;
  }

  private Optional<SchemaProblem> check(String entry, String path, String type) {
    String parent = "";
    for (String segment : SchemaPaths.segments(path)) {
      if (!readable.shapes.containsKey(parent + segment)) {
        return readable.removedFields.contains(parent + segment)
            ? Optional.empty()
            : Optional.of(missing(entry, parent, segment));
      }
      parent += segment;
    }
    boolean isConstant = type.startsWith(CONSTANT);
    String now = readable.scalars.get(path);
    if (now != null && !List.of(RECORD, UNION, LIST).contains(type)) {
      return TypeChanges.isLossless(isConstant ? "enum" : type, now)
          ? Optional.empty()
          : Optional.of(changed(entry + " (now " + now + ")", path));
    }
    return Optional.of(
        isConstant && isEnum(path)
            ? removed(entry, "enum constant", path, type.substring(CONSTANT.length()))
            : changed(entry, path));
  }

  private boolean isEnum(String path) {
    return readable.shapes.get(path) instanceof Shape.Constants;
  }

  /** Describes the first segment of a path that this release lacks. */
  private SchemaProblem missing(String entry, String parent, String segment) {
    if (parent.isEmpty()) {
      return new SchemaProblem(
          segment,
          entry,
          "The stored type "
              + segment
              + " is no longer declared."
              + renameOrAccept("type", segment, segment));
    }
    String name = segment.substring(1);
    CompositeShape record = readable.records.get(parent);
    if (segment.startsWith(".") && record != null) {
      return new SchemaProblem(
          parent + segment,
          entry,
          "The stored field "
              + parent
              + segment
              + " is missing from "
              + record.rawType().getName()
              + ". If it was renamed, annotate the new field with @FormerName(\""
              + name
              + "\"). If it was removed on purpose, annotate "
              + record.rawType().getSimpleName()
              + " with @JsonIgnoreProperties(\""
              + name
              + "\"). If a release that was rolled back has added it, declare the field in this"
              + " release too, which keeps its values.");
    }
    return segment.startsWith("/") && readable.shapes.get(parent) instanceof UnionShape
        ? removed(entry, "subtype", parent, name)
        : changed(entry, parent);
  }

  private static SchemaProblem removed(String entry, String kind, String parent, String name) {
    String path = parent + "/" + name;
    return new SchemaProblem(
        path,
        entry,
        "The stored "
            + kind
            + " "
            + path
            + " no longer exists."
            + renameOrAccept(kind, name, path));
  }

  private static String renameOrAccept(String kind, String name, String path) {
    return " If it was renamed, annotate the new "
        + kind
        + " with @FormerName(\""
        + name
        + "\"). If a release that was rolled back has added it, declare it in this release too."
        + " If no stored value needs it, "
        + accept(path);
  }

  private SchemaProblem changed(String entry, String path) {
    Shape now = readable.shapes.get(path);
    return new SchemaProblem(
        path,
        entry,
        "The type of "
            + path
            + " has changed"
            + storedTypeAt(path).map(type -> " from " + type).orElse("")
            + (now == null ? "" : " to " + now.rawType().getSimpleName())
            + ", so stored values may not fit. Restore the type, or add a second field. If all"
            + " stored values fit, "
            + accept(path));
  }

  private Optional<String> storedTypeAt(String path) {
    return stored.values().stream()
        .filter(line -> line.startsWith(path + SEPARATOR))
        .map(SchemaPaths::typeOf)
        .map(type -> type.startsWith(CONSTANT) ? "enum" : type)
        .findFirst();
  }

  private static String accept(String path) {
    return "annotate a stored type with @AcceptedChange(\"" + path + "\").";
  }

  /**
   * Finds added fields whose defaults are rejected, and stored fields that an alias would merge.
   */
  private void checkFields(String path, CompositeShape shape, List<SchemaProblem> problems) {
    List<List<String>> aliases = Aliases.ofComponents(shape);
    Map<Integer, String> added = new TreeMap<>();
    for (int i = 0; i < aliases.size(); i++) {
      String name = shape.components().get(i).name();
      List<String> earlier =
          Stream.concat(Stream.of(name), aliases.get(i).stream())
              .filter(each -> storedPaths.contains(path + "." + each))
              .toList();
      if (earlier.isEmpty()) {
        added.put(i, name);
        Aliases.ofComponent(shape, i).stream()
            .filter(alias -> storedPaths.contains(path + "." + alias))
            .forEach(alias -> problems.add(reused(path, ".", name, alias)));
      } else if (earlier.size() > 1) {
        String problem = name + " can hold only one of the fields " + earlier;
        problems.add(
            inRecord(
                path,
                path + "." + name,
                problem,
                "Remove the alias. If no stored value has both, "));
      }
    }
    if (!added.isEmpty() && !TypeChanges.acceptsDefaults(shape, added::containsKey)) {
      String problem = "the constructor rejects the defaults of the added fields " + added.values();
      problems.add(
          inRecord(
              path, path, problem, "Accept the defaults. If no stored value lacks the fields, "));
    }
  }

  /** Finds added constants with an alias that is the stored name of another constant. */
  private static void checkConstants(
      String path, Shape.Constants shape, Set<String> storedLines, List<SchemaProblem> problems) {
    String prefix = path + SEPARATOR + CONSTANT;
    List<String> names = shape.constants().stream().map(Enum::name).toList();
    for (Enum<?> constant : shape.constants()) {
      if (!storedLines.contains(prefix + constant.name())) {
        Aliases.ofConstant(constant).stream()
            .filter(alias -> names.contains(alias) && storedLines.contains(prefix + alias))
            .forEach(alias -> problems.add(reused(path, "/", constant.name(), alias)));
      }
    }
  }

  /**
   * Describes a reused alias. Jackson's annotations also name JSON properties, so only the stored
   * schema shows whether they declare a rename.
   */
  private static SchemaProblem reused(String type, String separator, String name, String alias) {
    return inRecord(
        type,
        type + separator + name,
        name
            + " has the alias '"
            + alias
            + "', but values with that name would be read as "
            + alias,
        "Give "
            + alias
            + " a name that no release has used. If those values are already read correctly, ");
  }

  private static SchemaProblem inRecord(String record, String path, String problem, String fix) {
    return new SchemaProblem(
        path,
        record + SEPARATOR + problem,
        "In the stored type " + record + ", " + problem + ". " + fix + accept(path));
  }
}
