package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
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
          "getting-started/testing.md",
          "getting-started/failures.md",
          "getting-started/production.md");

  private static final int MAX_WORDS = 8_000;
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Path SOURCES =
      Path.of("../../tests/consumer/src/test/java/com/example/hello");

  @Test
  void pagesShowWholeCompiledFiles() {
    assertShows("services", "main", "Guest", source("Guest"));
    assertShows("calls", "main", "Reception", source("Reception"));
    assertShows(
        "http", "main", "Application", source("Application").replaceAll(".*Invitations.*\n\n", ""));
    assertShows("streams", "main", "Invitations", source("Invitations"));
    assertShows("streams", "main", "Application", source("Application"));
    // Only this repository's test runner needs the tag.
    assertShows(
        "testing", "test", "HotelTest", source("HotelTest").replaceAll(".*\\bTag\\b.*\n", ""));
  }

  @Test
  void remainingSourcesMatchTemplate() {
    for (String name : List.of("Greeter", "Trials")) {
      assertThat(source(name))
          .isEqualTo(TemplatePagesTest.template("src/main/java/" + name + ".java"));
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

  private static void assertShows(String page, String sourceSet, String name, String code) {
    assertThat(Page.of("getting-started/" + page + ".md").files())
        .containsEntry("src/%s/java/com/example/hello/%s.java".formatted(sourceSet, name), code);
  }

  private static String source(String name) {
    return Page.read(SOURCES.resolve(name + ".java"));
  }
}
