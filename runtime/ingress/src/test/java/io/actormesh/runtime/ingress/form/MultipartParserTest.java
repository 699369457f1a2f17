package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MultipartParserTest {
  private static final String TYPE = "multipart/form-data; boundary=b";
  private static final String FIELD = "Content-Disposition: form-data; name=\"f\"";
  private static final String START = "--b\r\n" + FIELD + "\r\n\r\n";
  private static final List<String> FRAGMENTS =
      List.of(
          "", "\r", "\n", "\r\n", "-", "--", "--b", "\r\n--", "\r\n--b", " ", "\"", ";", "\\", "=",
          "x", "\0", "é");

  /** Returns each part as {@code [name|file name|media type|content]}. */
  private static String parse(String type, byte[] body, IntSupplier chunkSizes) {
    MultipartParser parser = new MultipartParser(type);
    StringBuilder parts = new StringBuilder();
    int position = 0;
    while (position < body.length) {
      int end = Math.min(body.length, position + chunkSizes.getAsInt());
      parser.feed(Arrays.copyOfRange(body, position, end));
      position = end;
      for (BodyPart event = parser.next(); event != null; event = parser.next()) {
        if (event instanceof BodyPart.Start part) {
          parts.append('[' + part.name() + '|' + part.fileName() + '|' + part.mediaType() + '|');
        } else {
          parts.append(
              event instanceof BodyPart.Data data ? data.bytes().decodeString(ISO_8859_1) : "]");
        }
      }
    }
    parser.finish();
    return parts.toString();
  }

  private static String parse(String body) {
    return parse(TYPE, body.getBytes(UTF_8), () -> 64 * 1024);
  }

  private static String form(String headers) {
    return "--b\r\n" + headers + "\r\n\r\nx\r\n--b--\r\n";
  }

  private static void assertRejected(String body, String message) {
    assertThatThrownBy(() -> parse(body))
        .isInstanceOfSatisfying(
            InvalidRequestException.class, e -> assertThat(e.problem().detail()).contains(message));
  }

  @ParameterizedTest
  @ValueSource(strings = {"*****", "a/b", "===1===", "a b", "(a,b)", "--"})
  void acceptsAnyBoundaryWithOrWithoutQuotes(String boundary) {
    byte[] body = form(FIELD).replace("--b", "--" + boundary).getBytes(UTF_8);
    for (String parameter :
        List.of(";boundary=" + boundary, "; BOUNDARY=\"" + boundary + "\"; a=b")) {
      assertThat(parse("multipart/form-data" + parameter, body, () -> 3))
          .isEqualTo("[f|null|null|x]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Content-Transfer-Encoding: base64, without an encoding",
    "content-transfer-encoding: Quoted-Printable, without an encoding",
    "Content-Encoding: gzip, without an encoding",
    "Transfer-Encoding: chunked, without an encoding",
    "Content-Type: multipart/mixed; boundary=c, EncoderMode.HTML5",
    "Content-Type: Multipart/Form-Data; boundary=c, nested parts"
  })
  void rejectsAHeaderThatChangesTheMeaningOfThePart(String header, String fix) {
    assertRejected(form(FIELD + "\r\n" + header), fix);
    assertRejected(form(header + "\r\n" + FIELD + "; filename=a"), fix);
    assertRejected(
        form(FIELD + "\r\nContent-Type: text/plain\r\nContent-Encoding: identity\r\n" + header),
        fix);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7bit", "8BIT", "binary"})
  void acceptsIdentityEncodings(String encoding) {
    assertThat(parse(form(FIELD + "\r\nContent-Transfer-Encoding: " + encoding)))
        .isEqualTo("[f|null|null|x]");
  }

  @Test
  void savedWebPageIsAFile() {
    assertThat(parse(form(FIELD + "; filename=a.mht\r\nContent-Type: multipart/related")))
        .isEqualTo("[f|a.mht|multipart/related|x]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"video/webm;codecs=vp8,opus", "Image/PNG", "text/plain", "nonsense"})
  void keepsTheMediaTypeAsSent(String type) {
    assertThat(parse(form(FIELD + "\r\ncontent-type: " + type)))
        .isEqualTo("[f|null|" + type + "|x]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "filename=\"C:\\Users\\ann\\a.txt\" | a.txt",
        "filename=\"C:\\\\Users\\\\a.txt\" | a.txt",
        "filename=\"../../a.txt\" | a.txt",
        "filename=\"a\\\";b.txt\" | a\";b.txt",
        "filename=\"a\"b.txt\" | a\"b.txt",
        "FILENAME = a b.txt; | a b.txt",
        "filename=\"100%22 größe 日本.png\" | 100%22 größe 日本.png",
        "filename=\"e\"; filename*=utf-8''%E2%82%AC+1 | €+1",
        "filename*=ISO-8859-1'fr'%2F%E9 | é",
        "filename*=utf-8''%FF; filename=e | e",
        "filename*=utf-8''a%0D%0A; filename=e | e"
      })
  void readsTheFileName(String parameters, String name) {
    assertThat(parse(form(FIELD + "; " + parameters))).isEqualTo("[f|" + name + "|null|x]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"=\"..\"", "=\"a/..\"", "=a\\.", "*=UTF-8''%2E%2E"})
  void dotSegmentBecomesTheEmptyName(String value) {
    assertThat(parse(form(FIELD + "; filename" + value))).isEqualTo("[f||null|x]");
  }

  @Test
  void nameThatIsNotUtf8IsRejected() {
    byte[] body = form(FIELD + "; filename=é").getBytes(ISO_8859_1);
    assertThatThrownBy(() -> parse(TYPE, body, () -> 1))
        .isInstanceOfSatisfying(
            InvalidRequestException.class,
            e -> assertThat(e.problem().detail()).contains("not valid UTF-8"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "preamble\r\n" + START + "x\r\n--b--epilogue",
        "--b\n" + FIELD + "\n\nx\n--b--",
        "--b \t\r\nContent-Disposition: form-data;\r\n name=f\r\nX-Other: 1\r\n\r\nx\r\n--b--",
        "--b\r\ncontent-disposition:name=f\r\n\r\nx\r\n--b--",
        "--b\r\n" + FIELD + "; filename=\"\"\r\n\r\n\r\n" + START + "x\r\n--b--"
      })
  void acceptsTheFramingOfHandwrittenClients(String body) {
    assertThat(parse(body)).isEqualTo("[f|null|null|x]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x\n--b--\ny", "\n--b--", "x\n--b\r\ny", "\r\n\n--b\n", "\rx\n--b--\r"})
  void boundaryAfterABareLineFeedIsContentOfACrLfForm(String content) {
    byte[] body = (START + content + "\r\n--b--").getBytes(UTF_8);
    for (int size = 1; size <= body.length; size++) {
      int chunkSize = size;
      assertThat(parse(TYPE, body, () -> chunkSize)).isEqualTo("[f|null|null|" + content + "]");
    }
  }

  @Test
  void acceptsEmptyPartsAndForms() {
    assertThat(parse(START + START + "\r\n--b--")).isEqualTo("[f|null|null|]".repeat(2));
    assertThat(parse("--b--\r\n")).isEmpty();
    assertThat(parse(form(FIELD + "; filename=\"\""))).isEqualTo("[f||null|x]");
  }

  @Test
  void rejectsWhatItCannotRead() {
    assertRejected("other", "lacks the boundary");
    assertRejected(START + "x\r\n--b", "ends before its closing boundary");
    assertRejected(START + "x\n--b--", "ends before its closing boundary");
    assertRejected(form("Content-Type: a/b"), "has no name");
    assertRejected(form(FIELD + "\r\ntext"), "has no colon");
    assertRejected(form(FIELD + "; filename=a\0.txt"), "control character");
    assertRejected(form(FIELD + "; filename*=a"), "invalid filename*");
    assertRejected(form(FIELD + "; filename*=UTF-8''%FF"), "cannot be decoded");
    assertRejected(
        form(FIELD + "; filename*=UTF-8''..%2F%E2%82%AC%0A%00.txt"), "control character");
  }

  @Test
  void limitsPartsAndHeaders() {
    assertThat(parse(START.repeat(1_000) + "--b--")).endsWith("]");
    assertRejected(START.repeat(1_001) + "--b--", "more than 1000 parts");
    assertRejected(form(FIELD + "\r\nA: b".repeat(100)), "at most 100 lines");
    assertRejected(form(FIELD + "x".repeat(16_384)), "16384 bytes per header");
  }

  /**
   * A search that backtracks, or a buffer that grows, would not finish in the test's time limit.
   */
  @Test
  void contentThatResemblesTheBoundaryArrivesUnchanged() {
    String boundary = "-".repeat(255) + "b";
    for (String unit :
        List.of("\n", "-", "\r\n" + "-".repeat(257), "\n--" + boundary + " ".repeat(300))) {
      String content = unit.repeat(1_000_000 / unit.length()) + "x";
      String body = START.replace("--b", "--" + boundary) + content + "\r\n--" + boundary + "--";
      String parsed =
          parse("multipart/form-data; boundary=" + boundary, body.getBytes(UTF_8), () -> 1_000);
      assertThat(parsed.equals("[f|null|null|" + content + "]")).isTrue();
    }
  }

  @Test
  void randomContentArrivesUnchangedInAnyChunks() {
    Random random = new Random(1);
    for (int i = 0; i < 3_000; i++) {
      StringBuilder body = new StringBuilder();
      StringBuilder expected = new StringBuilder();
      for (int parts = random.nextInt(4); parts > 0; parts--) {
        StringBuilder text = new StringBuilder();
        random
            .ints(random.nextInt(8), 0, FRAGMENTS.size())
            .forEach(n -> text.append(FRAGMENTS.get(n)));
        String content = text.toString().replace("--b", "--bx");
        body.append(START).append(content).append("\r\n");
        expected.append("[f|null|null|").append(content).append(']');
      }
      assertThat(parse(TYPE, (body + "--b--").getBytes(ISO_8859_1), () -> 1 + random.nextInt(20)))
          .isEqualTo(expected.toString());
    }
  }

  @Test
  void damagedFormHasTheSameResultInAnyChunks() {
    Random random = new Random(2);
    for (int i = 0; i < 3_000; i++) {
      StringBuilder text =
          new StringBuilder(
              START + "x\r\n" + form(FIELD + "; filename=\"a\"; filename*=utf-8''%41"));
      for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
        int start = random.nextInt(text.length());
        text.replace(
            start, start + random.nextInt(4), FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
      }
      byte[] body = text.toString().getBytes(ISO_8859_1);
      assertThat(outcome(body, () -> 1 + random.nextInt(5)))
          .as("%s", text)
          .isEqualTo(outcome(body, () -> body.length));
    }
  }

  private static String outcome(byte[] body, IntSupplier chunkSizes) {
    try {
      return parse(TYPE, body, chunkSizes);
    } catch (InvalidRequestException e) {
      return e.problem().detail();
    }
  }
}
