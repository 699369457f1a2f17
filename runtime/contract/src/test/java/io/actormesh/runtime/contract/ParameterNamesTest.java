package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests classes that were compiled without {@code -parameters}. */
class ParameterNamesTest {

  private static final String SOURCE =
      """
      import java.util.List;

      public class Shelf {
        public static class Distinct {
          final int count;
          final List<String> titles;
          final List<Long> ids;

          Distinct(List<Long> ids, List<String> titles, int count) {
            this.count = count;
            this.titles = titles;
            this.ids = ids;
          }
        }

        public static class Ambiguous {
          final String first;
          final String last;

          Ambiguous(String last, String first) {
            this.first = first;
            this.last = last;
          }
        }

        public static class Annotated {
          final String first;
          final String last;

          @java.beans.ConstructorProperties({"last", "first"})
          Annotated(String last, String first) {
            this.first = first;
            this.last = last;
          }
        }
      }
      """;

  private static URLClassLoader classes;

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("Shelf.java"), SOURCE);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
    classes = new URLClassLoader(new URL[] {directory.toUri().toURL()});
  }

  @AfterAll
  static void close() throws IOException {
    classes.close();
  }

  @Test
  void matchesParametersWithDistinctTypes() throws Exception {
    assertThat(createAndRead("Distinct", 2, List.of("Emma"), List.of(7L)))
        .containsExactly(2, List.of("Emma"), List.of(7L));
  }

  @Test
  void matchesAnnotatedParametersByName() throws Exception {
    assertThat(createAndRead("Annotated", "Jane", "Austen")).containsExactly("Jane", "Austen");
  }

  @Test
  void doesNotGuessFromParameterOrder() {
    assertThatThrownBy(() -> createAndRead("Ambiguous", "Jane", "Austen"))
        .isInstanceOf(ContractException.class)
        .hasMessageContainingAll("Ambiguous", "[first, last]", "-parameters");
  }

  private static List<@Nullable Object> createAndRead(String type, Object... values)
      throws ClassNotFoundException {
    CompositeShape shape =
        ServiceContract.of("a", classes.loadClass("Shelf$" + type)).operations().get(0).message();
    Object created = shape.create(values);
    return IntStream.range(0, values.length)
        .<@Nullable Object>mapToObj(i -> shape.value(created, i))
        .toList();
  }
}
