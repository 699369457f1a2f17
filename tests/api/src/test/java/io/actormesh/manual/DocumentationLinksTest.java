package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks the links within the documentation, and the links to it from code and messages. */
class DocumentationLinksTest {

  private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Set<String> GENERATED_DIRECTORIES = Set.of("target", "node_modules");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");

  /** Matches a relative Markdown link or image. Group 1 is the file and group 2 the anchor. */
  private static final Pattern LINK =
      Pattern.compile("(?:\\]\\(|src=\")(?!\\w+:)([^)\"#\\s]*)(?:#([^)\"]*))?[)\"]");

  /** Matches the path of a page in source code. Group 1 is the file and group 2 the anchor. */
  private static final Pattern PAGE_REFERENCE =
      Pattern.compile(
          "\\b((?:docs|runtime|cluster-membership|tests|build-config)/[\\w/-]+\\.md)(?:#([\\w-]+))?");

  @Test
  void allLinksAndAnchorsResolve() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : files(ROOT, ".*\\.md")) {
      LINK.matcher(prose(page))
          .results()
          .filter(link -> !resolves(target(page, link.group(1)), link.group(2)))
          .forEach(link -> broken.add(ROOT.relativize(page) + ": " + link.group()));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void pagesNamedInCodeAndMessagesExist() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path source : files(ROOT, ".*\\.(java|conf|yaml|xml|tsx?|js|sh)|Dockerfile")) {
      PAGE_REFERENCE
          .matcher(Files.readString(source))
          .results()
          .filter(link -> !resolves(ROOT.resolve(link.group(1)), link.group(2)))
          .forEach(link -> broken.add(ROOT.relativize(source) + ": " + link.group()));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void indexLinksToEveryPage() throws IOException {
    Path manual = DOCS.resolve("README.md");
    List<Path> linked =
        LINK.matcher(prose(manual)).results().map(link -> target(manual, link.group(1))).toList();

    assertThat(files(DOCS, ".*\\.md")).filteredOn(page -> !page.equals(manual)).isSubsetOf(linked);
  }

  /** Lists files by name, without entering directories that a concurrent build may be changing. */
  private static List<Path> files(Path directory, String namePattern) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        if (!Files.isDirectory(child)) {
          if (name.matches(namePattern)) {
            found.add(child);
          }
        } else if (!name.startsWith(".") && !GENERATED_DIRECTORIES.contains(name)) {
          found.addAll(files(child, namePattern));
        }
      }
    }
    return found;
  }

  private static Path target(Path page, String file) {
    return file.isEmpty() ? page : page.resolveSibling(file).normalize();
  }

  private static boolean resolves(Path target, @Nullable String anchor) {
    return Files.exists(target) && (anchor == null || anchors(target).anyMatch(anchor::equals));
  }

  /**
   * Returns the anchors of a page's headings as GitHub generates them: in lower case, with hyphens
   * for spaces and without punctuation.
   */
  private static Stream<String> anchors(Path page) {
    return prose(page)
        .lines()
        .filter(line -> line.matches("#+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(line -> line.replaceAll("\\]\\([^)]*\\)", "").replaceAll("[^\\w\\s-]", ""))
        .map(line -> line.strip().replace(' ', '-'));
  }

  private static String prose(Path page) {
    try {
      return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
