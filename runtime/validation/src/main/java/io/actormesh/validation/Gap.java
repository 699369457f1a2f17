package io.actormesh.validation;

/** The reason why a constraint is not enforced, and the fix. */
record Gap(String reason, String fix) {

  static final Gap JAVAX =
      new Gap("the provider ignores javax.validation", "Use jakarta.validation instead");

  static final Gap PLACEMENT =
      new Gap(
          "the provider does not read constraints in this position",
          "Put them on a record component, an instance field (in Kotlin, with @field:), a getter"
              + " named getX or isX, or a type argument of one of these");

  static final Gap GROUP =
      new Gap("their groups are not validated", "Put them in the default group");

  static final Gap REPLY_REFERENCE =
      new Gap("the reply reference is set after the validation", "Remove them");

  /** Returns the gap of a type that the provider does not reach through the given field. */
  static Gap notCascaded(String field) {
    return new Gap(
        "the provider does not cascade from " + field,
        "Annotate the field or its innermost type argument with @Valid, as in"
            + " Optional<List<@Valid Line>>");
  }

  static Gap unusableMember(Trial.Failure failure) {
    return new Gap(
        "the provider fails on an annotation of the member: " + failure.getMessage(),
        "Correct or move the annotation, as in Optional<@Size(max = 3) String>, or register a"
            + " ConstraintValidator or ValueExtractor for the type");
  }

  /** Returns the gap of a type behind the excluded field to which this gap belongs. */
  Gap in(String field) {
    return new Gap("the annotations of " + field + " are ignored, because " + reason, fix);
  }

  static Gap unusableClass(Trial.Failure failure) {
    String name = failure.type.getSimpleName();
    return new Gap(
        "the provider fails on " + name + ": " + failure.getMessage(),
        "Correct the declarations of " + name);
  }
}
