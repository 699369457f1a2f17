package io.actormesh.test.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Access to the commands in the manual's page about database procedures. */
public final class ProceduresPage {

  private static final Path PAGE = Path.of("../../docs/operations/database-procedures.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("```\\w*\n([^`]+)```");

  private ProceduresPage() {}

  /** Returns the code blocks between a heading and the next heading of any level. */
  public static List<String> commands(String heading) throws IOException {
    Matcher section =
        Pattern.compile("(?s)\n#+ " + Pattern.quote(heading) + "\n(.*?)(\n#|$)")
            .matcher(Files.readString(PAGE));
    assertThat(section.find()).as("%s has the heading %s", PAGE, heading).isTrue();
    return CODE_BLOCK.matcher(section.group(1)).results().map(block -> block.group(1)).toList();
  }
}
