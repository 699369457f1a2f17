package io.actormesh.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every Java block of the documentation is an excerpt of a compiled source file. */
class JavaSnippetsTest {

  private static final Path ROOT = Path.of("..", "..");
  private static final Set<String> GENERATED_DIRECTORIES = Set.of("target", "node_modules");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java\\n(.*?)^ *```");
  private static final Pattern IMPORT = Pattern.compile("(import|package) .*");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)//.*");
  private static final Pattern WHITESPACE = Pattern.compile("\\s+");

  @Test
  void everyParagraphOfEveryBlockIsCompiled() throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path source : files(ROOT, ".java")) {
      sources.add(code(Files.readString(source)));
    }
    List<String> checked = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Path page : files(ROOT, ".md")) {
      for (MatchResult block : BLOCK.matcher(Files.readString(page)).results().toList()) {
        for (String paragraph : block.group(1).split("\\n\\s*\\n", -1)) {
          String code = code(paragraph);
          checked.add(code);
          if (sources.stream().noneMatch(source -> source.contains(code))) {
            missing.add(page + ":\n" + paragraph);
          }
        }
      }
    }

    assertThat(checked).isNotEmpty();
    assertThat(missing).as("Add this code to a class of this package, or correct it").isEmpty();
  }

  /** Removes what a page may format differently: imports, line comments and whitespace. */
  private static String code(String text) {
    String lines =
        text.lines()
            .map(String::strip)
            .filter(line -> !IMPORT.matcher(line).matches())
            .map(line -> line.contains("//") ? COMMENT.matcher(line).replaceFirst("") : line)
            .collect(joining());
    return WHITESPACE.matcher(lines).replaceAll("");
  }

  /** Lists files, without entering directories that a concurrent build may be changing. */
  static List<Path> files(Path directory, String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        if (name.endsWith(suffix)) {
          found.add(child);
        } else if (Files.isDirectory(child)
            && !name.startsWith(".")
            && !GENERATED_DIRECTORIES.contains(name)) {
          found.addAll(files(child, suffix));
        }
      }
    }
    return found;
  }
}
