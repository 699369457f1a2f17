package io.actormesh.runtime.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Kotlin declaration of a class, which contains what Java reflection lacks: parameter names,
 * nullability, default arguments and the subclasses of a sealed type.
 *
 * <p>The compiler stores the declaration as a Protocol Buffers message in the {@code
 * kotlin.Metadata} annotation. This class reads the message directly, so that applications do not
 * need kotlin-reflect and a contract does not depend on the class path. The field numbers are those
 * of Kotlin's {@code metadata.proto} and {@code jvm_metadata.proto}. They are stable because every
 * Kotlin compiler must read the libraries that earlier versions have compiled.
 */
final class KotlinClass {

  private static final String METADATA = "kotlin.Metadata";

  private static final int FLAGS = 1;
  private static final int CLASS_CONSTRUCTOR = 8;
  private static final int CLASS_PROPERTY = 10;
  private static final int CLASS_SEALED_SUBCLASS = 16;
  private static final int CONSTRUCTOR_PARAMETER = 2;
  private static final int CONSTRUCTOR_SIGNATURE = 100;
  private static final int SIGNATURE_DESCRIPTOR = 2;
  private static final int VARIABLE_NAME = 2;
  private static final int VARIABLE_TYPE = 3;
  private static final int TYPE_NULLABLE = 3;
  private static final int TYPE_FLEXIBLE_UPPER_BOUND = 5;
  private static final int TYPE_CLASS_NAME = 6;

  private static final int PUBLIC_CLASS_FLAGS = 6;
  private static final int VISIBILITY_PRIVATE = 1;
  private static final int KIND_OBJECT = 5;
  private static final int KIND_COMPANION_OBJECT = 6;
  private static final int PARAMETER_HAS_DEFAULT = 2;

  private final Class<?> type;
  private final ProtobufMessage declaration;
  private final List<String> strings;

  private KotlinClass(Class<?> type, ProtobufMessage declaration, List<String> strings) {
    this.type = type;
    this.declaration = declaration;
    this.strings = strings;
  }

  /** Returns the declaration of a class, or empty if the class has no Kotlin metadata. */
  static Optional<KotlinClass> of(Class<?> type) {
    List<Annotation> annotations = Annotations.of(type);
    // Kind 1 is a class. Other kinds, such as the facade of a file, have different messages.
    if (!Annotations.attribute(annotations, METADATA, "k").equals(Optional.of(1))) {
      return Optional.empty();
    }
    // The data consists of a zero marker, followed by one character for each byte.
    String data = String.join("", strings(annotations, "d1"));
    if (!data.startsWith("\0")) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(data.substring(1).getBytes(ISO_8859_1));
    // The first message describes abbreviations in the string table, which are not needed here.
    ProtobufMessage.skipDelimited(in);
    return Optional.of(new KotlinClass(type, new ProtobufMessage(in), strings(annotations, "d2")));
  }

  private static List<String> strings(List<Annotation> annotations, String attribute) {
    return List.of(
        (String[]) Annotations.attribute(annotations, METADATA, attribute).orElseThrow());
  }

  /** Returns the property that a field stores, or empty if it is not a Kotlin property. */
  static Optional<KotlinVariable> propertyOf(Field field) {
    return of(field.getDeclaringClass()).flatMap(owner -> owner.property(field.getName()));
  }

  /** Returns the parameters of a constructor that is declared in Kotlin, or else an empty list. */
  static List<KotlinVariable> parametersOf(Executable executable) {
    return of(executable.getDeclaringClass())
        .filter(owner -> executable instanceof Constructor<?>)
        .map(owner -> owner.parameters(executable))
        .orElse(List.of());
  }

  static boolean isValueClass(Class<?> type) {
    return Stream.of(type.getDeclaredMethods()).anyMatch(each -> each.getName().equals("box-impl"));
  }

  /**
   * Returns whether the class is private. In Java, a private top-level class is package-private.
   */
  boolean isPrivate() {
    return ((flags() >> 1) & 7) == VISIBILITY_PRIVATE;
  }

  boolean isObject() {
    int kind = (flags() >> 6) & 7;
    return kind == KIND_OBJECT || kind == KIND_COMPANION_OBJECT;
  }

  /**
   * Returns the direct subclasses of a sealed type, or else an empty list. The type is sealed in
   * Java only if it was compiled for JVM target 17 or later.
   */
  List<Class<?>> sealedSubclasses() {
    return declaration.integers(CLASS_SEALED_SUBCLASS).stream()
        .flatMap(name -> load(name).stream())
        .toList();
  }

  private int flags() {
    return declaration.integer(FLAGS).orElse(PUBLIC_CLASS_FLAGS);
  }

  private Optional<KotlinVariable> property(String name) {
    return declaration.messages(CLASS_PROPERTY).stream()
        .filter(property -> string(property, VARIABLE_NAME).equals(name))
        .findFirst()
        .map(property -> variable(property, false));
  }

  private List<KotlinVariable> parameters(Executable constructor) {
    String descriptor =
        MethodType.methodType(void.class, constructor.getParameterTypes()).descriptorString();
    return declaration.messages(CLASS_CONSTRUCTOR).stream()
        .filter(
            each ->
                each.message(CONSTRUCTOR_SIGNATURE)
                    .filter(signature -> string(signature, SIGNATURE_DESCRIPTOR).equals(descriptor))
                    .isPresent())
        .flatMap(each -> each.messages(CONSTRUCTOR_PARAMETER).stream())
        .map(each -> variable(each, (each.integer(FLAGS).orElse(0) & PARAMETER_HAS_DEFAULT) != 0))
        .toList();
  }

  private KotlinVariable variable(ProtobufMessage variable, boolean hasDefault) {
    Optional<ProtobufMessage> declared = variable.message(VARIABLE_TYPE);
    boolean nullable = declared.flatMap(each -> each.integer(TYPE_NULLABLE)).orElse(0) != 0;
    Optional<Integer> className =
        declared
            .filter(each -> each.message(TYPE_FLEXIBLE_UPPER_BOUND).isEmpty())
            .flatMap(each -> each.integer(TYPE_CLASS_NAME));
    return new KotlinVariable(
        string(variable, VARIABLE_NAME),
        nullable,
        !nullable && className.isPresent(),
        hasDefault,
        className.flatMap(this::load).filter(KotlinClass::isValueClass).orElse(null));
  }

  private String string(ProtobufMessage message, int field) {
    return message.integer(field).map(strings::get).orElse("");
  }

  /** Loads a class by its index in the string table. Kotlin's built-in types have no Java class. */
  private Optional<Class<?>> load(int name) {
    String descriptor = strings.get(name);
    if (!descriptor.startsWith("L") || !descriptor.endsWith(";")) {
      return Optional.empty();
    }
    String className = descriptor.substring(1, descriptor.length() - 1).replace('/', '.');
    try {
      return Optional.of(Class.forName(className, false, type.getClassLoader()));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }
}
