package io.actormesh.grpc.schema;

/** A message or an enum. */
abstract class NamedType extends ProtoType {
  private final TypeLabel label;
  private String name;

  NamedType(TypeLabel label) {
    this.label = label;
    this.name = label.name();
  }

  final TypeLabel label() {
    return label;
  }

  @Override
  final String name() {
    return name;
  }

  /** Resolves a name collision. Must be called before the schema is published. */
  final void rename(String uniqueName) {
    name = uniqueName;
  }

  /** Returns whether the type is imported from the package {@code google.protobuf}. */
  final boolean isWellKnown() {
    return name.startsWith(WellKnownTypes.PACKAGE);
  }
}
