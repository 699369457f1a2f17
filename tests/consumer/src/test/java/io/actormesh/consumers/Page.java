package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A documentation page that provides access to its fenced code blocks. */
record Page(String text) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
  private static final Pattern FILE =
      Pattern.compile("(?ms)`(src/\\S+)`:\\n\\n```(\\w+)\\n(.*?)^```$");

  /** Reads a page, given its path relative to {@code docs}. */
  static Page of(String path) {
    return new Page(read(Path.of("../..", "docs").resolve(path)));
  }

  /**
   * Returns the code blocks in the given language. Blocks of shell commands have no language, so
   * pass an empty string for them.
   */
  List<String> blocks(String language) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2))
        .toList();
  }

  /** Returns the code blocks of all languages. */
  List<String> blocks() {
    return BLOCK.matcher(text).results().map(block -> block.group(2)).toList();
  }

  /**
   * Applies the code blocks that directly follow the path of a project file. A block is the whole
   * file, or a diff whose hunks are separated by {@code @@}.
   *
   * @param files the content of the project's files by path, which this method changes
   */
  void applyTo(Map<String, String> files) {
    for (MatchResult block : FILE.matcher(text).results().toList()) {
      String path = block.group(1);
      if (block.group(2).equals("diff")) {
        for (String hunk : block.group(3).split("@@\n", -1)) {
          String before = without('+', hunk);
          String content = files.getOrDefault(path, "");
          assertThat(content).as(path).containsOnlyOnce(before);
          files.put(path, content.replace(before, without('-', hunk)));
        }
      } else {
        files.put(path, block.group(3));
      }
    }
  }

  private static String without(char sign, String hunk) {
    return hunk.lines()
        .filter(line -> line.charAt(0) != sign)
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the code block that contains the given text. Fails unless there is exactly one. */
  String block(String part) {
    List<String> found = blocks().stream().filter(block -> block.contains(part)).toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "Expected one block that contains '" + part + "', but found " + found.size());
    }
    return found.get(0);
  }

  /** Returns the content of a class path resource, such as a file of the archetype. */
  static String resource(String path) {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(path)) {
      return new String(Objects.requireNonNull(in, path).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
