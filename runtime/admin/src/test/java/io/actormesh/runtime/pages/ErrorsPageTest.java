package io.actormesh.runtime.pages;

import static io.actormesh.runtime.pages.ManualLinks.withLinks;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.actormesh.runtime.check.FindingCode;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.test.GeneratedPage;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.report.MarkdownTable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the tables of {@code docs/reference/errors.md}. */
class ErrorsPageTest {

  private static final String PAGE = "reference/errors.md";

  @Test
  void errorCodesAreCurrent() throws IOException {
    MarkdownTable table = new MarkdownTable("Code", "HTTP", "Started", "Failure", "Cause", "Fix");
    for (FailureCode code : FailureCode.values()) {
      table.row(
          "`" + code.code() + "`",
          String.valueOf(code.httpStatus()),
          code.started().name().toLowerCase(Locale.ROOT),
          "`" + MeshFailure.of(FailureDetail.of(code, "", "", "")).getClass().getSimpleName() + "`",
          code.meaning() + javadoc("contract", code),
          code.fix());
    }
    GeneratedPage.check(PAGE, "FailureCode", table.toString());
  }

  @Test
  void grpcStatusesAreCurrent() throws IOException {
    MarkdownTable table = new MarkdownTable("gRPC status", "Error codes");
    Stream.of(FailureCode.values())
        .collect(
            groupingBy(
                GrpcStatus::of,
                TreeMap::new,
                mapping(code -> "`" + code.code().replace("MESH-", "") + "`", joining(", "))))
        .forEach((status, codes) -> table.row("`" + status + "`", codes));
    GeneratedPage.check(PAGE, "GrpcStatus", table.toString());
  }

  @Test
  void findingsAreCurrent() throws IOException {
    MarkdownTable table = new MarkdownTable("Code", "Meaning");
    for (FindingCode code : FindingCode.values()) {
      table.row("`" + code.code() + "`", code.meaning() + javadoc("admin", code));
    }
    GeneratedPage.check(PAGE, "FindingCode", table.toString());
  }

  /** Returns a space and the first paragraph of the constant's Javadoc, if it has any. */
  private static String javadoc(String module, Enum<?> constant) throws IOException {
    String file = constant.getDeclaringClass().getName().replace('.', '/') + ".java";
    Matcher comment =
        Pattern.compile("/\\*\\*([^*]*(?:\\*(?!/)[^*]*)*)\\*/\\s+" + constant.name() + "\\(")
            .matcher(Files.readString(ModuleFiles.path("..", module, "src/main/java", file)));
    if (!comment.find()) {
      return "";
    }
    String text = comment.group(1).replaceAll("\n +\\*? *", " ").replaceFirst("<p>.*", "");
    return " " + withLinks(text.replaceAll("\\{@code (.+?)}", "`$1`")).strip();
  }
}
