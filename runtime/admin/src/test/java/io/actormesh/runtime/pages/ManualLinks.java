package io.actormesh.runtime.pages;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the paths in comments that start with {@code docs/} into links of a reference page. */
final class ManualLinks {

  private static final Pattern PATH =
      Pattern.compile("`?docs/((?:[\\w-]+/)*([\\w-]+)\\.md(?:#([\\w-]+))?)`?");

  /** The words of link texts that are not lowercase. */
  private static final Map<String, String> SPELLINGS =
      Map.of(
          "api", "API",
          "applications", "application's",
          "consul", "Consul",
          "cors", "CORS",
          "http", "HTTP",
          "http2", "HTTP/2",
          "postgresql", "PostgreSQL");

  private ManualLinks() {}

  static String withLinks(String text) {
    return PATH.matcher(text).replaceAll(ManualLinks::link);
  }

  /** Returns a link whose text is the path's anchor or, without one, its file name. */
  private static String link(MatchResult path) {
    String name = path.group(3) == null ? path.group(2) : path.group(3);
    String target = ("../" + path.group(1)).replace("../reference/", "");
    String text =
        Stream.of(name.split("-"))
            .map(word -> SPELLINGS.getOrDefault(word, word))
            .collect(joining(" "));
    return "[" + text + "](" + target + ")";
  }
}
