package io.actormesh.api;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the API with {@code api.txt}, the list of signatures that applications may use. Run it
 * with {@code -Dapi.write=true} to add new signatures to the file.
 */
@Tag("extended")
class ApiSignatureTest {

  private static final Path FILE = Path.of("../../build-config/api.txt");

  @Test
  void everyRecordedSignatureStillExists() throws Exception {
    Set<String> missing = recordedSignatures();
    missing.removeAll(ApiSignature.of(recordedTypes(), member -> true));

    assertThat(missing)
        .as("Applications may use these. Keep them, or add an upgrade step and edit api.txt")
        .isEmpty();
  }

  @Test
  void everyPublicSignatureIsRecordedOrInternal() throws Exception {
    List<JavaClass> types = ApiBoundary.apiTypes(ApiBoundary.LIBRARY);
    Set<Member> internalMembers =
        types.stream()
            .flatMap(type -> type.getMembers().stream())
            .filter(ApiBoundary::isInternal)
            .map(JavaMember::reflect)
            .collect(toSet());
    Set<String> signatures =
        ApiSignature.of(
            types.stream().<Class<?>>map(JavaClass::reflect).toList(),
            member -> !internalMembers.contains(member));
    if (Boolean.getBoolean("api.write")) {
      assertThat(types.stream().flatMap(ApiBoundary::exposedInternals)).isEmpty();
      signatures.addAll(recordedSignatures());
      Files.write(FILE, signatures);
    }

    signatures.removeAll(recordedSignatures());
    assertThat(signatures)
        .as("Annotate these with @ApiStatus.Internal, or record them as API with -Dapi.write=true")
        .isEmpty();
  }

  private static Set<String> recordedSignatures() throws IOException {
    return new TreeSet<>(Files.readAllLines(FILE));
  }

  private static List<Class<?>> recordedTypes() throws Exception {
    Set<String> names = new TreeSet<>();
    recordedSignatures().forEach(line -> names.add(line.substring(0, line.indexOf(' '))));
    List<Class<?>> types = new ArrayList<>();
    for (String name : names) {
      types.add(Class.forName(name, false, ApiSignatureTest.class.getClassLoader()));
    }
    return types;
  }
}
