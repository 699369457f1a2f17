package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.test.CapturedLogs;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the controls of HTML forms, files and JSON parts become components. */
@SuppressWarnings("ArrayRecordComponent") // The records are never compared.
class FormBindingTest {
  sealed interface Command {}

  enum Size {
    SMALL,
    LARGE
  }

  record Address(String city, int zip) {}

  record Profile(
      int id,
      boolean news,
      Optional<String> nickname,
      Optional<Integer> age,
      Optional<LocalDate> born,
      Optional<LocalDateTime> arrival,
      Optional<Size> size,
      List<Size> sizes,
      Optional<Address> address,
      ActorRef<Done> replyTo)
      implements Command {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Tolerant(Optional<String> nickname, ActorRef<Done> replyTo) implements Command {}

  record Album(
      FormFile cover,
      @JsonProperty("back_cover") Optional<FormFile> back,
      List<FormFile> photos,
      Map<String, Integer> ratings,
      List<Address> places,
      Optional<Address> address,
      ActorRef<Done> replyTo)
      implements Command {}

  record Put(FormFile file, ActorRef<Done> replyTo) implements Command {}

  record Small(byte[] file, ActorRef<Done> replyTo) implements Command {}

  record Many(List<byte[]> files, String name, FormFile file, ActorRef<Done> replyTo)
      implements Command {}

  sealed interface Streams {}

  record OptionalStream(Optional<Source<byte[], NotUsed>> file, ActorRef<Done> replyTo)
      implements Streams {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("forms", Command.class);
  private static final ExposedService<Command> EXPOSED =
      ExposedService.of(
          CONTRACT,
          http ->
              http.post("/profiles/{id}", Profile.class, RouteOptions::form)
                  .post("/tolerant", Tolerant.class, RouteOptions::form)
                  .post("/albums", Album.class, route -> route.form().maxBody(5000))
                  .post("/small", Small.class, route -> route.form().maxBody(5000))
                  .post("/raw", Put.class, route -> route.rawBody("file", "*/*").maxBody(5000)));
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String COVER = file("cover", "a.png", "A");

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress = new IngressFixture(IngressFixture.withConfig(""), EXPOSED);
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

  private static HttpRequest.Builder request(
      IngressFixture target, String path, String type, String body) {
    return target
        .request("POST", path)
        .header("Content-Type", type)
        .POST(BodyPublishers.ofString(body));
  }

  /** Sends a body with the header by which a browser is recognized. */
  private static HttpResponse<String> submit(String path, String type, String body)
      throws Exception {
    return ingress.send(
        request(ingress, path, type, body).header("Origin", ingress.uri("").toString()));
  }

  private static HttpResponse<String> submitParts(String path, String... parts) throws Exception {
    return submit(path, "multipart/form-data; boundary=b", String.join("", parts) + "--b--\r\n");
  }

  private static String part(String name, String headers, String contents) {
    return "--b\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n"
        .formatted(name, headers, contents);
  }

  private static String file(String name, String fileName, String contents) {
    return part(name, "; filename=\"" + fileName + "\"\r\nContent-Type: image/png", contents);
  }

  private static FormFile png(String name, String contents) {
    return FormFile.of(name, "image/png", contents.getBytes(UTF_8));
  }

  private static <T> T received(Class<T> type, HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    return type.cast(ingress.gateway.messages.get(ingress.gateway.messages.size() - 1));
  }

  private static Profile profile(String body) throws Exception {
    return received(Profile.class, submit("/profiles/7", FORM, body));
  }

  private static void assertRejected(HttpResponse<String> response, String text) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains(text);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "save=Save",
        "x=1&y=2",
        "go.x=1&go.y=2",
        "_csrf=token&_charset_=UTF-8",
        "_news=on",
        "id=7",
        "nickname2=ann"
      })
  void fieldsThatPagesAddAreIgnored(String fields) throws Exception {
    assertThat(profile("nickname=ann&" + fields).nickname()).hasValue("ann");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "address.city=Rome, Send the whole value as 'address'",
        "address%5Bcity%5D=Rome, Send the whole value as 'address'",
        "id=8, reads 'id' from its URL",
        "news=maybe, $.news",
        "size=SMALL&size=LARGE, specified 2 times"
      })
  void inputThatWouldBeLostIsRejected(String fields, String problem) throws Exception {
    assertRejected(submit("/profiles/7", FORM, fields), problem);
  }

  @ParameterizedTest
  @CsvSource({"nick_name, nickname", "Nickname, nickname", "nicknmae, nickname", "pews, news"})
  void similarNameOnlyAddsAHintToTheWarning(String sent, String declared) throws Exception {
    try (CapturedLogs logs = CapturedLogs.root().start()) {
      assertThat(profile(sent + "=on").nickname()).isEmpty();
      assertThat(logs.messages())
          .filteredOn(message -> message.contains("'" + sent + "'"))
          .singleElement()
          .asString()
          .contains("Did you mean '" + declared + "'?");
    }
  }

  @Test
  void ignoredFieldIsLoggedOnceWithoutItsValue() throws Exception {
    try (CapturedLogs logs = CapturedLogs.root().start()) {
      assertThat(List.of(profile("alias=secret"), profile("alias=secret"))).hasSize(2);
      assertThat(logs.messages())
          .filteredOn(message -> message.contains("'alias'"))
          .singleElement()
          .asString()
          .contains("POST /profiles/{id}", "nickname")
          .doesNotContain("secret");
    }
  }

  @Test
  void maxBodyReplacesTheLimitOfTheIngress() throws Exception {
    String allowed = "x".repeat(3000);
    String tooLarge = "x".repeat(5001);
    assertThat(received(Small.class, submitParts("/small", file("file", "a", allowed))).file())
        .hasSize(3000);
    assertThat(received(Album.class, submitParts("/albums", file("cover", "a", allowed))).cover())
        .isEqualTo(png("a", allowed));
    assertThat(received(Put.class, submit("/raw", "image/png", allowed)).file())
        .isEqualTo(png("", allowed));
    assertThat(
            List.of(
                submitParts("/small", file("file", "a", tooLarge)),
                submitParts("/albums", file("cover", "a", tooLarge)),
                submit("/raw", "image/png", tooLarge)))
        .extracting(HttpResponse::statusCode)
        .containsOnly(413);
  }

  @Test
  void optionalStreamIsRefusedWithItsReplacement() {
    assertThatThrownBy(() -> ServiceContract.of("streams", Streams.class))
        .hasMessageContaining("Optional<FormFile>");
  }

  @Test
  void unknownFileIsRejected() throws Exception {
    assertRejected(submitParts("/albums", COVER, file("scan", "b.png", "B")), "'scan'");
  }

  @Test
  void otherClientsMaySendUnknownFieldsUnlessTheSettingIsStrict() throws Exception {
    try (IngressFixture strict =
        new IngressFixture(IngressFixture.withConfig("unknown-input = reject"), EXPOSED)) {
      assertRejected(strict.send(request(strict, "/profiles/7", FORM, "save=1")), "'save'");
    }
    assertThat(ingress.send(request(ingress, "/profiles/7", FORM, "save=1")).statusCode())
        .isEqualTo(204);
  }

  @Test
  void annotationAllowsEveryUnknownField() throws Exception {
    HttpResponse<String> response = ingress.send(request(ingress, "/tolerant", FORM, "nicknme=a"));
    assertThat(received(Tolerant.class, response).nickname()).isEmpty();
    assertThat(submitParts("/tolerant", COVER).statusCode()).isEqualTo(204);
  }

  @ParameterizedTest
  @CsvSource({
    "news=0&news=1, true",
    "news=true&news=false, true",
    "news=&news=on, true",
    "news=no&news=yes, true",
    "news=0, false",
    "news=, false"
  })
  void checkboxMayHaveAHiddenField(String fields, boolean checked) throws Exception {
    assertThat(profile(fields).news()).isEqualTo(checked);
  }

  @Test
  void emptyControlsAreAbsent() throws Exception {
    assertThat(profile("age=&born=&arrival=&size=&sizes=&address="))
        .extracting("age", "born", "arrival", "size", "address", "sizes")
        .containsOnly(Optional.empty(), List.of());
  }

  @Test
  void filledControlsBind() throws Exception {
    Profile profile =
        profile(
            "arrival=2026-05-04T10%3A00&size=&size=LARGE&sizes=&sizes=SMALL&sizes=LARGE"
                + "&address={\"city\":\"Rome\",\"zip\":1}");
    assertThat(profile.arrival()).hasValue(LocalDateTime.of(2026, 5, 4, 10, 0));
    assertThat(profile.size()).hasValue(Size.LARGE);
    assertThat(profile.sizes()).containsExactly(Size.SMALL, Size.LARGE);
    assertThat(profile.address()).hasValue(new Address("Rome", 1));
  }

  @Test
  void filesKeepTheirNamesTypesAndOrder() throws Exception {
    Album album =
        received(
            Album.class,
            submitParts(
                "/albums",
                file("photos", "c.png", "C"),
                COVER,
                file("photos[]", "empty.png", ""),
                file("back_cover", "b.png", "B")));
    assertThat(album.cover()).isEqualTo(png("a.png", "A"));
    assertThat(album.back()).hasValue(png("b.png", "B"));
    assertThat(album.photos()).containsExactly(png("c.png", "C"), png("empty.png", ""));
  }

  @Test
  void fileInputWithoutASelectionIsAbsent() throws Exception {
    assertRejected(submitParts("/albums", file("cover", "", "")), "$.cover: missing");
    Album album =
        received(
            Album.class,
            submitParts("/albums", COVER, file("back_cover", "", ""), file("photos", "", "")));
    assertThat(album.back()).isEmpty();
    assertThat(album.photos()).isEmpty();
  }

  @Test
  void singleFileIsNotReplacedByASecond() throws Exception {
    assertRejected(submitParts("/albums", COVER, COVER), "several parts named 'cover'");
  }

  @Test
  void fileInAUrlEncodedFormNamesTheEncoding() throws Exception {
    assertRejected(submit("/albums", FORM, "cover=a.png"), "multipart/form-data");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\r\nContent-Type: application/json",
        "; filename=\"blob\"\r\nContent-Type: application/json",
        "; filename=\"blob\"\r\nContent-Type: application/octet-stream"
      })
  void jsonPartsBindBesideAFile(String headers) throws Exception {
    String json = "{\"city\":\"Köln\",\"zip\":1}";
    Address address = new Address("Köln", 1);
    String ratings = part("ratings", headers, "{\"a\":5}");
    String place = part("places", headers, json);
    Album album =
        received(
            Album.class,
            submitParts("/albums", ratings, COVER, part("address", headers, json), place, place));
    assertThat(album.ratings()).isEqualTo(Map.of("a", 5));
    assertThat(album.address()).hasValue(address);
    assertThat(album.places()).containsExactly(address, address);
    String array = part("places", headers, "[" + json + "]");
    assertThat(received(Album.class, submitParts("/albums", COVER, array)).places())
        .containsExactly(address);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"city\":\"Rome\",\"zip\":\"x\"} | $.address.zip",
        "{\"city\":\"Rome\",\"zip\":1},\"places\":[] | $.address",
        "Rome | $.address"
      })
  void invalidJsonPartIsRejectedWithItsPath(String json, String path) throws Exception {
    assertRejected(submitParts("/albums", COVER, part("address", "", json)), path);
  }

  @Test
  void rawBodyBecomesAFile() throws Exception {
    assertThat(received(Put.class, submit("/raw", "image/png", "A")).file())
        .isEqualTo(png("", "A"));
  }

  @Test
  void documentDescribesFilesAndJsonParts() throws Exception {
    JsonNode paths =
        new ObjectMapper()
            .readTree(ingress.send(ingress.request("GET", "/openapi.json")).body())
            .path("paths");
    JsonNode content = paths.at("/~1albums/post/requestBody/content");
    assertThat(content.fieldNames()).toIterable().containsExactly("multipart/form-data");
    JsonNode form = content.path("multipart/form-data");
    assertThat(
            List.of(
                form.at("/schema/properties/cover/format"),
                form.at("/schema/properties/back_cover/format"),
                form.at("/schema/properties/photos/items/format"),
                paths.at("/~1raw/post/requestBody/content/*~1*/schema/format")))
        .extracting(JsonNode::asText)
        .containsOnly("binary");
    assertThat(form.at("/schema/required")).hasToString("[\"cover\"]");
    assertThat(form.path("encoding").fieldNames())
        .toIterable()
        .containsExactly("ratings", "places", "address");
    assertThat(form.at("/encoding/places/contentType").asText()).isEqualTo("application/json");
  }

  @Test
  void declarationsThatCannotWorkNameFormFile() {
    assertThatThrownBy(
            () ->
                ExposedService.of(
                    CONTRACT,
                    http ->
                        http.post("/a", Many.class, route -> route.form().fileName("file", "name"))
                            .post("/b", Album.class, route -> route.rawBody("photos", "*/*"))))
        .isInstanceOf(RouteException.class)
        .hasMessageContainingAll(
            "List<FormFile>", "has its own name", "'photos' cannot receive the body");
  }
}
