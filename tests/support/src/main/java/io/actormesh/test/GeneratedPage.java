package io.actormesh.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks the generated parts of the manual's pages, or rewrites them if the tests run with {@code
 * -Dpages.write=true}. A part lies between the lines {@code <!-- Generated from SOURCE. -->} and
 * {@code <!-- End of SOURCE. -->}.
 */
public final class GeneratedPage {

  private GeneratedPage() {}

  /**
   * Fails unless a part of the page equals {@code markdown}.
   *
   * @param page the page's path relative to {@code docs}
   * @param source the name in the part's marker comments
   */
  public static synchronized void check(String page, String source, String markdown)
      throws IOException {
    Path root = ModuleFiles.path("");
    while (!Files.exists(root.resolve("docs").resolve(page))) {
      root = requireNonNull(root.getParent(), () -> "Page not found: docs/" + page);
    }
    Path file = root.resolve("docs").resolve(page);
    String text = Files.readString(file);
    String begin = "<!-- Generated from " + source + ". -->\n";
    String end = "<!-- End of " + source + ". -->\n";
    assertThat(text).containsOnlyOnce(begin).containsOnlyOnce(end);
    int from = text.indexOf(begin) + begin.length();
    int to = text.indexOf(end);
    String part = "\n" + markdown.strip() + "\n\n";
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(file, text.substring(0, from) + part + text.substring(to));
    } else {
      assertThat(text.substring(from, to).lines())
          .as("To update docs/%s, run this test with -Dtest.jvm.extra=-Dpages.write=true", page)
          .containsExactlyElementsOf(part.lines().toList());
    }
  }
}
