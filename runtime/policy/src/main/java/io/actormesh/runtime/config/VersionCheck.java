package io.actormesh.runtime.config;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects combinations of library versions that are known to be incompatible. The check runs at
 * startup, takes a few milliseconds, and does not load any class of the checked libraries.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class VersionCheck {

  private VersionCheck() {}

  /**
   * Checks the libraries that every node uses. Returns one message per problem, including the fix.
   */
  public static List<String> checkCoreLibraries(ClassLoader loader) {
    return check(VersionRules.CORE, loader);
  }

  /**
   * Checks the libraries that are needed to export spans. Returns one message per problem,
   * including the fix.
   */
  public static List<String> checkTracingLibraries(ClassLoader loader) {
    return check(List.of(VersionRules.OPENTELEMETRY), loader);
  }

  private static List<String> check(List<LibraryFamily> families, ClassLoader loader) {
    List<String> messages = new ArrayList<>();
    for (LibraryFamily family : families) {
      for (String problem :
          family.findProblems(ClassPathLibraries.detectVersions(loader, family.libraries()))) {
        messages.add(problem + ". Fix: " + family.fix() + ".");
      }
    }
    return messages;
  }
}
