package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The layout of a plain class, whose properties are its instance fields. */
final class ClassLayout implements TypeLayout {

  /** A method handle takes at most 254 arguments, some of which the runtime needs for itself. */
  private static final int MAX_FIELDS = 250;

  private final Class<?> type;
  private final boolean kotlinObject;
  private final List<ClassField> fields;
  private final Optional<Creator> creator;
  private final Optional<JacksonBuilder> builder;

  ClassLayout(Class<?> type, UncarriedFields uncarried) {
    this.type = type;
    this.kotlinObject = KotlinClass.of(type).filter(KotlinClass::isObject).isPresent();
    // The receiver has its own instance of an object, including the fields that it inherits.
    this.fields =
        kotlinObject
            ? List.of()
            : ClassField.allOf(type).stream()
                .filter(
                    each -> !uncarried.isOmitted(each.field().getGenericType(), each.annotations()))
                .toList();
    this.creator = Creator.find(type, fields);
    this.builder = creator.isEmpty() ? JacksonBuilder.find(type, fields) : Optional.empty();
  }

  @Override
  public List<Property> properties() {
    return IntStream.range(0, fields.size()).mapToObj(this::property).toList();
  }

  private Property property(int index) {
    ClassField field = fields.get(index);
    Parameter parameter = creator.map(found -> found.parameterOf(index)).orElse(null);
    List<Annotation> annotations = new ArrayList<>(field.annotations());
    annotations.addAll(Annotations.of(parameter));
    Optional<KotlinVariable> kotlin =
        creator.flatMap(found -> found.kotlinVariableOf(index, field));
    boolean assigned = parameter == null && builder.isEmpty();
    boolean nullable =
        assigned || kotlin.map(KotlinVariable::nullable).orElse(field.field().getType() == type);
    boolean hasDefault =
        parameter == null
            ? kotlin.isPresent()
            : kotlin.filter(KotlinVariable::hasDefault).isPresent()
                && creator.flatMap(Creator::withDefaults).isPresent();
    Declaration declaration =
        new Declaration(
            annotations,
            field.isReadable(),
            !assigned || field.isWritable(),
            assigned,
            hasDefault || field.lombokDefault().isPresent(),
            kotlin.filter(KotlinVariable::nonNull).isPresent());
    // If the creator takes a subtype, only values of that subtype can be restored.
    Class<?> declared = field.field().getType();
    Type carried =
        parameter != null
                && parameter.getType() != declared
                && declared.isAssignableFrom(parameter.getType())
            ? parameter.getParameterizedType()
            : field.field().getGenericType();
    return new Property(field.name(), carried, declaration, nullable);
  }

  @Override
  public boolean check(String location, ContractFindings findings) {
    String name = type.getSimpleName();
    if (fields.size() > MAX_FIELDS) {
      findings.add(
          location,
          name + " has " + fields.size() + " fields (expected: at most " + MAX_FIELDS + ")",
          "move some of them to a nested class");
      return false;
    }
    Set<String> names = new HashSet<>();
    List<String> hidden =
        fields.stream().map(ClassField::name).filter(field -> !names.add(field)).toList();
    hidden.forEach(
        field ->
            findings.add(
                location + "." + field,
                "the field hides a field of a superclass",
                "rename or remove one of them"));
    boolean creatable = creator.isPresent() || builder.isPresent();
    if (!creatable) {
      findings.add(
          location,
          name
              + " has no constructor whose parameters can be matched to its fields "
              + names.stream().sorted().toList(),
          constructorAdvice() + "; or " + UnsupportedType.conversionAdvice(type));
    }
    // The wrapped value of a type such as kotlin.time.Duration is an implementation detail.
    for (ClassField field : fields) {
      field
          .inlinedValueClass()
          .filter(valueClass -> !PlainClasses.isApplicationType(valueClass))
          .ifPresent(
              valueClass ->
                  findings.add(
                      location + "." + field.name(),
                      "unsupported type " + valueClass.getName(),
                      "use a Java type, such as java.time.Duration or Long"));
    }
    return creatable && hidden.isEmpty();
  }

  private String constructorAdvice() {
    List<Parameter> parameters =
        Stream.of(type.getDeclaredConstructors())
            .flatMap(each -> Stream.of(each.getParameters()))
            .toList();
    if (!parameters.stream().allMatch(Parameter::isNamePresent)) {
      return "if the class is yours, name each parameter after its field and compile with"
          + " -parameters, or annotate the parameters with @JsonProperty(\"field\")";
    }
    return "add a constructor without parameters, or give these parameters the name and type of a"
        + " field: "
        + parameters.stream()
            .filter(
                each ->
                    fields.stream()
                        .noneMatch(
                            field ->
                                field.name().equals(each.getName())
                                    && each.getType().isAssignableFrom(field.field().getType())))
            .map(each -> each.getType().getSimpleName() + " " + each.getName())
            .distinct()
            .sorted()
            .toList();
  }

  @Override
  public MethodHandle creator() throws ReflectiveOperationException {
    Optional<Field> singleton = singletonField();
    if (singleton.isPresent()) {
      singleton.get().setAccessible(true);
      return MethodHandles.lookup().unreflectGetter(singleton.get());
    }
    return builder.isPresent()
        ? builder.get().asHandle()
        : new ClassInstantiator(creator.orElseThrow(), fields).asHandle();
  }

  /**
   * Returns the field that holds the only instance of a class such as a Kotlin {@code object}.
   * Handlers compare such messages by identity.
   */
  private Optional<Field> singletonField() {
    boolean restricted =
        fields.isEmpty()
            && Stream.of(type.getDeclaredConstructors())
                .allMatch(each -> each.isSynthetic() || Modifier.isPrivate(each.getModifiers()));
    // The instance of a companion object is a field of the enclosing class.
    return Stream.concat(
            Stream.of(type), Stream.ofNullable(kotlinObject ? type.getEnclosingClass() : null))
        .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
        .filter(
            field ->
                restricted
                    && Modifier.isStatic(field.getModifiers())
                    && Modifier.isFinal(field.getModifiers())
                    && field.getType() == type)
        .findFirst();
  }

  @Override
  public Optional<MethodHandle> restorer(MethodHandle create) throws ReflectiveOperationException {
    return type.isRecord() || fields.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClassRestorer(type, create, creator, fields, properties()).asHandle());
  }

  @Override
  public List<MethodHandle> getters() throws ReflectiveOperationException {
    MethodHandle exactClass =
        MethodHandles.insertArguments(
            MethodHandles.lookup()
                .findStatic(
                    UnknownSubclasses.class,
                    "requireExact",
                    MethodType.methodType(Object.class, Object.class, Class.class)),
            1,
            type);
    List<MethodHandle> getters = new ArrayList<>();
    for (ClassField field : fields) {
      field.field().setAccessible(true);
      MethodHandle getter =
          MethodHandles.lookup()
              .unreflectGetter(field.field())
              .asType(MethodType.genericMethodType(1));
      getters.add(
          Modifier.isFinal(type.getModifiers())
              ? getter
              : MethodHandles.filterArguments(getter, 0, exactClass));
    }
    return getters;
  }
}
