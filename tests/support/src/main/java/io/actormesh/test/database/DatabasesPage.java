package io.actormesh.test.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Access to the commands and settings in the manual's page about databases. */
public final class DatabasesPage {

  private DatabasesPage() {}

  /** Returns the first group of a pattern's first match. */
  public static String find(String pattern) throws IOException {
    Path page = Path.of("../../docs/operations/databases.md");
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(page));
    assertThat(found.find()).as("%s contains %s", page, pattern).isTrue();
    return found.group(1);
  }
}
