package io.actormesh.api;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Separates the API from the elements that are annotated with {@link ApiStatus.Internal}. It reads
 * class files, because that annotation is not visible to reflection.
 */
final class ApiBoundary {

  /** The classes of the libraries and of meshctl. */
  static final JavaClasses LIBRARY =
      new ClassFileImporter()
          .withImportOption(new DoNotIncludeTests())
          .withImportOption(location -> !location.contains("/tests/support/"))
          .withImportOption(location -> !location.contains("actormesh-test-support"))
          .importPackages(
              "io.actormesh.client",
              "io.actormesh.grpc",
              "io.actormesh.membership",
              "io.actormesh.meshctl",
              "io.actormesh.router",
              "io.actormesh.runtime",
              "io.actormesh.spring",
              "io.actormesh.testkit",
              "io.actormesh.throttle");

  private ApiBoundary() {}

  /** Returns the types that code in other packages can use and that are not internal. */
  static List<JavaClass> apiTypes(JavaClasses classes) {
    return classes.stream().filter(type -> isAccessible(type) && !isInternal(type)).toList();
  }

  /** Returns whether the type, an enclosing type or its package is annotated as internal. */
  static boolean isInternal(JavaClass type) {
    return type.isAnnotatedWith(ApiStatus.Internal.class)
        || type.getPackage().isAnnotatedWith(ApiStatus.Internal.class)
        || type.getEnclosingClass().filter(ApiBoundary::isInternal).isPresent();
  }

  /** Returns whether the member itself is annotated as internal. */
  static boolean isInternal(JavaMember member) {
    return member.isAnnotatedWith(ApiStatus.Internal.class);
  }

  /**
   * Returns a description of each internal type that the given API type exposes through a supertype
   * or a member signature.
   */
  static Stream<String> exposedInternals(JavaClass type) {
    Stream<String> supertypes =
        Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
            .flatMap(parent -> parent.getAllInvolvedRawTypes().stream())
            .filter(ApiBoundary::isInternal)
            .map(internal -> type.getName() + " exposes " + internal.getSimpleName());
    Stream<String> members =
        type.getMembers().stream()
            .filter(member -> isVisible(member) && !isInternal(member))
            .flatMap(ApiBoundary::exposedInternals);
    return Stream.concat(supertypes, members);
  }

  private static Stream<String> exposedInternals(JavaMember member) {
    return member.getAllInvolvedRawTypes().stream()
        .filter(ApiBoundary::isInternal)
        .map(internal -> member.getFullName() + " exposes " + internal.getSimpleName());
  }

  private static boolean isAccessible(JavaClass type) {
    return isVisible(type) && type.getEnclosingClass().map(ApiBoundary::isAccessible).orElse(true);
  }

  private static boolean isVisible(HasModifiers element) {
    return !element.getModifiers().contains(JavaModifier.SYNTHETIC)
        && (element.getModifiers().contains(JavaModifier.PUBLIC)
            || element.getModifiers().contains(JavaModifier.PROTECTED));
  }
}
