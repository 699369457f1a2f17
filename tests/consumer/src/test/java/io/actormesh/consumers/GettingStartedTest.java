package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Verifies the pages that lead a new user from the README to production. */
class GettingStartedTest {
  /** The pages in reading order, relative to {@code docs}. */
  static final List<String> PAGES =
      List.of(
          "../README.md",
          "start-a-project.md",
          "getting-started/services.md",
          "getting-started/calls.md",
          "getting-started/http.md",
          "getting-started/streams.md",
          "getting-started/workflows.md",
          "getting-started/testing.md",
          "getting-started/failures.md",
          "getting-started/production.md");

  private static final int MAX_WORDS = 8_000;
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final String MAIN = "src/main/java/com/example/hello/";
  private static final Path SOURCES =
      Path.of("../../tests/consumer/src/test/java/com/example/hello");

  /** Returns the files of the generated project that the pages change. */
  static Map<String, String> generatedFiles() {
    Map<String, String> files = new HashMap<>();
    for (String name : List.of("Application.java", "Greeter.java")) {
      files.put(MAIN + name, TemplatePagesTest.template("src/main/java/" + name));
    }
    return files;
  }

  @Test
  void pagesTurnTheTemplateIntoTheCompiledProject() {
    Map<String, String> files = generatedFiles();
    PAGES.forEach(page -> Page.of(page).applyTo(files));

    for (String name :
        List.of(
            "Application",
            "Greeter",
            "Guest",
            "GuestEntity",
            "Reception",
            "Invitations",
            "Bookings")) {
      assertThat(files.get(MAIN + name + ".java")).isEqualTo(source(name));
    }
    // Only this repository's test runner needs the tag.
    assertThat(files.get("src/test/java/com/example/hello/HotelTest.java"))
        .isEqualTo(source("HotelTest").replaceAll(".*\\bTag\\b.*\n", ""));
  }

  @Test
  void lastBlockOfEachPageSendsRequests() {
    for (String page : PAGES.subList(1, PAGES.size())) {
      assertThat(Page.of(page).blocks())
          .as(page)
          .last(STRING)
          .containsAnyOf("curl -s", "mvn package");
    }
  }

  @Test
  void driverHasTestedVersion() {
    String version =
        Page.of("getting-started/services.md")
            .block("<dependency>")
            .replaceAll("(?s).*<version>(.*)</version>.*", "$1");

    assertThat(Page.read(Path.of("../../pom.xml")))
        .contains("<postgresql.version>" + version + "<");
  }

  @Test
  void eachPageEndsWithLinkToNext() {
    for (int i = 1; i < PAGES.size(); i++) {
      String page = PAGES.get(i - 1);
      String link =
          Page.of(page).text().replaceFirst("(?s)^.*\nNext: \\[[^]]+]\\((\\S+)\\)\n$", "$1");

      assertThat(Path.of("docs", page).resolveSibling(link).normalize())
          .as(page)
          .isEqualTo(Path.of("docs", PAGES.get(i)));
    }
  }

  @Test
  void pagesStayWithinWordLimit() {
    long words =
        PAGES.stream().flatMap(page -> WORD.matcher(Page.of(page).text()).results()).count();

    assertThat(words).isLessThanOrEqualTo(MAX_WORDS);
  }

  private static String source(String name) {
    return Page.read(SOURCES.resolve(name + ".java"));
  }
}
