package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the code contains the log lines and error messages that the manual quotes. */
class QuotedMessagesTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final List<String> MODULES =
      List.of("runtime", "cluster-membership", "router", "throttle", "tools");

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern MESSAGE_TABLE =
      Pattern.compile("(?m)^\\| Message \\| Fix \\|\n(\\|.*\n)+");
  private static final Pattern LOGGED =
      Pattern.compile("\\b(?:logs?|logged|reports?|warns|stops with)\\s+`([A-Za-z]+\\s[^`]+)`");
  private static final Pattern VARIABLE_PART = Pattern.compile("\\[?(…|<[^>]+>)]?");

  @Test
  void everyConstantPartOfAQuotedMessageIsInTheCode() throws IOException {
    StringBuilder code = new StringBuilder();
    for (String module : MODULES) {
      for (Path source : JavaSnippetsTest.files(ROOT.resolve(module), ".java")) {
        if (source.toString().contains("/src/main/")) {
          // The formatter splits long literals.
          code.append(Files.readString(source).replaceAll("\"\\s*\\+\\s*\"", ""));
        }
      }
    }
    List<String> messages = new ArrayList<>();
    for (Path page : JavaSnippetsTest.files(ROOT.resolve("docs"), ".md")) {
      messages.addAll(quotedIn(Files.readString(page)));
    }

    assertThat(messages).hasSizeGreaterThan(30);
    assertThat(messages.stream().flatMap(QuotedMessagesTest::constantParts))
        .filteredOn(part -> code.indexOf(part) < 0)
        .as("Correct these quotations, or write their variable parts as …")
        .isEmpty();
  }

  private static List<String> quotedIn(String page) {
    Stream<String> firstCells =
        MESSAGE_TABLE
            .matcher(page)
            .results()
            .flatMap(table -> table.group().lines())
            .map(row -> row.split("\\|", -1)[1]);
    return Stream.concat(
            firstCells.flatMap(cell -> CODE.matcher(cell).results()),
            LOGGED.matcher(page).results())
        .map(quotation -> quotation.group(1).replaceAll("\\s+", " "))
        .toList();
  }

  private static Stream<String> constantParts(String message) {
    return VARIABLE_PART.splitAsStream(message).map(part -> part.replaceAll("^\\W+|\\W+$", ""));
  }
}
