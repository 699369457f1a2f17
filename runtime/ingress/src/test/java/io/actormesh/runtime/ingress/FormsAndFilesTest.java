package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests bodies and replies that are not JSON and fit into memory. */
class FormsAndFilesTest {
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String MULTIPART = "multipart/form-data; boundary=b";
  private static final String TITLE =
      "--b\r\nContent-Disposition: form-data; name=\"title\"\r\n\r\nGrüße\r\n";
  private static final String FILE =
      """
      --b\r
      Content-Disposition: form-data; name="file"; filename="größe.png"\r
      Content-Type: image/png\r
      \r
      \1\r
      --\r
      """;
  private static final String END = "--b--\r\n";

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress = new IngressFixture(IngressFixture.withConfig(""), Documents.EXPOSED);
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @BeforeEach
  void reset() {
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(Done.done());
  }

  private static void assertAccepted(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
  }

  private static <T> T received(Class<T> type) {
    assertThat(ingress.gateway.messages).hasSize(1);
    return type.cast(ingress.gateway.messages.get(0));
  }

  private static HttpRequest.Builder request(String method, String path, String type, String body) {
    return ingress
        .request(method, path)
        .header("Content-Type", type)
        .method(method, BodyPublishers.ofString(body));
  }

  private static HttpResponse<String> post(String path, String type, String body) throws Exception {
    return ingress.send(request("POST", path, type, body));
  }

  @Test
  void fieldsBindLikeQueryParameters() throws Exception {
    assertThat(
            post("/subscriptions", FORM, "email=a%2Bb+%C3%BC&count=3&news=on&topics=x&topics=y")
                .statusCode())
        .isEqualTo(204);
    assertThat(received(Documents.Subscribe.class))
        .extracting("email", "count", "news", "topics")
        .containsExactly("a+b ü", 3, true, List.of("x", "y"));
  }

  @Test
  void textThatContainsATimeStaysUnchanged() throws Exception {
    assertAccepted(post("/subscriptions", FORM, "email=2026-05-04T10:00+12&count=3"));
    assertThat(received(Documents.Subscribe.class).email()).isEqualTo("2026-05-04T10:00 12");
    reset();
    assertAccepted(
        ingress.send(ingress.request("GET", "/search?tags=At+2026-05-04T10:00+12+people")));
    assertThat(received(Documents.Search.class).tags())
        .containsExactly("At 2026-05-04T10:00 12 people");
  }

  @Test
  void formIsDecodedWithItsCharset() throws Exception {
    assertAccepted(post("/subscriptions", FORM + "; charset=ISO-8859-1", "email=%E9&count=3"));
    assertThat(received(Documents.Subscribe.class).email()).isEqualTo("é");
  }

  @Test
  void fileNeedsAMultipartForm() throws Exception {
    assertThat(post("/attachments", FORM, "title=a&file=b").body()).contains("multipart/form-data");
  }

  @Test
  void checkboxThatIsNotSentIsFalse() throws Exception {
    assertAccepted(post("/subscriptions", FORM, "email=a&count=3"));
    assertThat(received(Documents.Subscribe.class).news()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "email=a&count=x, count",
    "email=a, count",
    "email=a&count=1&count=2, count",
    "email=%FF&count=1, UTF-8"
  })
  void invalidFieldIsRejectedByName(String body, String expected) throws Exception {
    HttpResponse<String> response = post("/subscriptions", FORM, body);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(expected);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void filePartHasItsNameAndType() throws Exception {
    assertThat(post("/attachments", MULTIPART, FILE + TITLE + END).body()).isEmpty();
    assertThat(received(Documents.Attach.class))
        .extracting("title", "name", "type", "file")
        .containsExactly(
            "Grüße", Optional.of("größe.png"), "image/png", "\u0001\r\n--".getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TITLE + FILE,
        TITLE + END,
        TITLE + FILE + FILE + END,
        "",
        "--b\r\n\r\nx\r\n" + END
      })
  void incompleteOrAmbiguousFormIsRejected(String body) throws Exception {
    assertThat(post("/attachments", MULTIPART, body).statusCode()).isEqualTo(400);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void damagedFormsNeverFailTheServer() throws Exception {
    Random random = new Random(1);
    for (int i = 0; i < 150; i++) {
      StringBuilder body = new StringBuilder(TITLE + FILE + END);
      int start = random.nextInt(body.length());
      body.replace(
          start,
          start + random.nextInt(4),
          List.of("", "\r\n", "\"", ";", "--b", "%").get(random.nextInt(6)));
      assertThat(post("/attachments", MULTIPART, body.toString()).statusCode())
          .as(body.toString())
          .isIn(204, 400);
    }
    await().until(() -> ingress.reservedForBodies() == 0);
  }

  @Test
  void bodiesKeepTheSizeLimit() throws Exception {
    String large = "x".repeat(1001);
    assertThat(post("/subscriptions", FORM, "count=1&email=" + large).statusCode()).isEqualTo(413);
    assertThat(
            post("/attachments", MULTIPART, TITLE.replace("Grüße", large) + FILE + END)
                .statusCode())
        .isEqualTo(413);
    assertThat(ingress.send(request("PUT", "/texts/a", "text/plain", large)).statusCode())
        .isEqualTo(413);
  }

  @Test
  void otherMediaTypesAreRejected() throws Exception {
    assertThat(post("/subscriptions", "application/json", "{}").statusCode()).isEqualTo(415);
    assertThat(post("/visits", FORM, "id=1").statusCode()).isEqualTo(415);
    assertThat(ingress.send(request("PUT", "/texts/a", "image/png", "x")).statusCode())
        .isEqualTo(415);
  }

  @Test
  void formFromAnotherOriginIsRefused() throws Exception {
    HttpRequest.Builder form = request("POST", "/subscriptions", FORM, "email=a&count=1");
    assertThat(ingress.send(form.copy().header("Origin", "https://other.example")).statusCode())
        .isEqualTo(403);
    assertThat(ingress.send(form.header("Origin", ingress.uri("").toString())).statusCode())
        .isEqualTo(204);
  }

  @ParameterizedTest
  @CsvSource({
    "null, same-origin, 204, ''",
    "https://public.example, same-origin, 204, ''",
    "null, cross-site, 403, sandboxed",
    "null, same-site, 403, sandboxed",
    "null, , 403, Referrer-Policy",
    "https://other.example, cross-site, 403, belongs to another origin",
    "https://other.example, , 403, X-Forwarded-Host"
  })
  void browserStatesWhetherAFormHasTheSameOrigin(
      String origin, String site, int status, String advice) throws Exception {
    HttpRequest.Builder form =
        request("POST", "/subscriptions", FORM, "email=a&count=1").header("Origin", origin);
    HttpResponse<String> response =
        ingress.send(site == null ? form : form.header("Sec-Fetch-Site", site));
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(advice);
  }

  @Test
  void rawTextIsDecodedWithItsCharset() throws Exception {
    assertAccepted(
        ingress.send(
            request("PUT", "/texts/a", "text/csv; charset=ISO-8859-1", "")
                .PUT(BodyPublishers.ofString("ü,\"1\"", StandardCharsets.ISO_8859_1))));
    assertThat(received(Documents.Write.class).text()).isEqualTo("ü,\"1\"");
  }

  @Test
  void textReplyIsNotQuoted() throws Exception {
    replyWith("a", "image/png");
    HttpResponse<String> response =
        ingress.send(ingress.request("GET", "/texts/a").header("Accept", "text/plain"));
    assertThat(response.body()).isEqualTo("\"Grüße\"");
    assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; charset=UTF-8");
  }

  @Test
  void fileReplyHasItsTypeAndAnEscapedName() throws Exception {
    replyWith("a\"; x=\r\nSet-Cookie: ü.png", "image/png");
    HttpResponse<byte[]> response =
        ingress.client.send(
            ingress.request("GET", "/texts/a.b.bin").build(), BodyHandlers.ofByteArray());
    assertThat(received(Documents.Read.class).name()).isEqualTo("a.b");
    assertThat(response.body()).containsExactly(0, -1);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("image/png");
    assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
    assertThat(response.headers().firstValue("Content-Disposition").orElseThrow())
        .matches(
            "attachment; filename=\"[^\"\\\\]*\"; filename\\*=UTF-8''a%22%3B%20x%3D.*%C3%BC\\.png");
  }

  @Test
  void typeThatAClientChoseCannotRunScripts() throws Exception {
    replyWith("a", "text/html");
    HttpResponse<String> response = ingress.send(ingress.request("GET", "/texts/a.bin"));
    assertThat(response.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("sandbox");
    assertThat(response.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
  }

  private static void replyWith(String name, String type) {
    ingress.gateway.replyWith(
        new Documents.Document(name, type, 7, Instant.EPOCH, "\"Grüße\"", new byte[] {0, -1}));
  }

  @Test
  void onlyADeclaredListIsSplitAtCommas() throws Exception {
    assertAccepted(ingress.send(ingress.request("GET", "/search?ids=1,2&ids=3&tags=a,b")));
    assertThat(received(Documents.Search.class))
        .extracting("ids", "tags")
        .containsExactly(List.of(1, 2, 3), List.of("a,b"));
  }

  @Test
  void optionsThatCannotWorkAreReportedTogether() {
    assertThatThrownBy(
            () ->
                ExposedService.of(
                    Documents.CONTRACT,
                    http ->
                        http.get("/a", Documents.Subscribe.class, RouteOptions::form)
                            .post(
                                "/b",
                                Documents.Attach.class,
                                route -> route.form().maxBody(0).fileType("title", "type"))
                            .post("/c", Documents.Visit.class, route -> route.rawBody("id"))
                            .get(
                                "/d",
                                Documents.Read.class,
                                route -> route.produces("image/png").commaSeparated("name"))
                            .get("/e", Documents.Read.class, route -> route.operationId("same"))
                            .get("/f", Documents.Read.class, route -> route.operationId("same"))))
        .isInstanceOf(RouteException.class)
        .hasMessageContainingAll(
            "GET request has no body",
            "maxBody(0) needs",
            "'title' is not a file",
            "'id' cannot receive the body",
            "invalid media types",
            "cannot be written as image/png",
            "commaSeparated",
            "same");
  }
}
