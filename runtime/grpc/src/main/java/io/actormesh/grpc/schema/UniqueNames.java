package io.actormesh.grpc.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resolves name collisions. All names of a collision are changed, so that the result does not
 * depend on the order of declarations. Names never affect the wire format.
 */
final class UniqueNames {
  private UniqueNames() {}

  /** Appends the field number to names that protoc would reject as conflicting JSON names. */
  static List<ProtoField> ofFields(List<ProtoField> fields) {
    Set<String> names =
        Identifiers.duplicates(fields.stream().map(field -> Identifiers.folded(field.name())));
    Set<String> jsonNames = Identifiers.duplicates(fields.stream().map(ProtoField::jsonName));
    List<ProtoField> unique = new ArrayList<>();
    for (ProtoField field : fields) {
      String suffix = "_" + field.number();
      unique.add(
          field.renamed(
              field.name() + (names.contains(Identifiers.folded(field.name())) ? suffix : ""),
              field.jsonName() + (jsonNames.contains(field.jsonName()) ? suffix : "")));
    }
    return unique;
  }

  /** Renames the types of a file and their enum values until all names are unique. */
  static void assign(String serviceName, List<NamedType> types) {
    renameCollisions(serviceName, types, type -> type.label().qualifiedName());
    renameCollisions(
        serviceName, types, type -> type.name() + "_" + FieldNumbers.of(type.label().key()));
    List<EnumType> enums =
        types.stream().filter(EnumType.class::isInstance).map(EnumType.class::cast).toList();
    List<String> values = new ArrayList<>();
    for (EnumType type : enums) {
      values.add(type.unspecifiedName());
      values.addAll(type.preferredValueNames());
    }
    Set<String> collisions = Identifiers.duplicates(values.stream().map(Identifiers::folded));
    for (EnumType type : enums) {
      type.assignValueNames(name -> collisions.contains(Identifiers.folded(name)));
    }
  }

  private static void renameCollisions(
      String serviceName, List<NamedType> types, Function<NamedType, String> newName) {
    // Case is ignored, because code generators write one file for each type.
    Set<String> collisions =
        Identifiers.duplicates(
            Stream.concat(Stream.of(serviceName), types.stream().map(NamedType::name))
                .map(name -> name.toLowerCase(Locale.ROOT)));
    for (NamedType type : types) {
      if (collisions.contains(type.name().toLowerCase(Locale.ROOT))) {
        type.rename(newName.apply(type));
      }
    }
  }
}
