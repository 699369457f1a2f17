package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Submits HTML forms in Chromium to a node whose service runs on another node. */
@Tag("full")
@SharesBrowser
class BrowserFormsTest {
  public sealed interface Command {}

  public enum Size {
    SMALL,
    LARGE
  }

  public record Address(String city, int zip) {}

  public record Show(String encoding, String policy, ActorRef<String> replyTo) implements Command {}

  public record Save(
      String name,
      boolean news,
      boolean terms,
      Optional<Integer> age,
      Optional<LocalDate> born,
      Optional<LocalDateTime> arrival,
      Optional<Size> size,
      List<Size> sizes,
      Optional<FormFile> cover,
      List<FormFile> photos,
      Optional<Address> address,
      ActorRef<String> replyTo)
      implements Command {}

  private static final String URL_ENCODED = "application/x-www-form-urlencoded";
  private static final String MULTIPART = "multipart/form-data";
  private static final String FORM =
      """
      <!doctype html>
      <link rel="icon" href="data:,">
      <form method="post" action="%s" enctype="%s">
        <input type="hidden" name="_csrf" value="token">
        <input type="hidden" name="_charset_">
        <input type="file" name="cover" id="cover">
        <input type="file" name="photos" id="photos" multiple>
        <input name="name" id="name">
        <input type="hidden" name="news" value="0">
        <input type="checkbox" name="news" value="1" id="news">
        <input type="checkbox" name="terms" id="terms">
        <input type="number" name="age" id="age">
        <input type="date" name="born" id="born">
        <input type="datetime-local" name="arrival" id="arrival">
        <select name="size" id="size"><option value="">Any<option>SMALL<option>LARGE</select>
        <select name="sizes" id="sizes" multiple><option>SMALL<option>LARGE</select>
        <textarea name="address" id="address"></textarea>
        <button name="action" value="save" id="button">Save</button>
        <input type="image" name="go" id="image" alt="Go" src="data:," width="40" height="20">
      </form>
      """;
  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("profiles", Command.class);

  private static final Queue<Save> MESSAGES = new ConcurrentLinkedQueue<>();

  /** Copies of the files, which the service has read during their requests. */
  private static final Queue<FormFile> FILES = new ConcurrentLinkedQueue<>();

  private static Browser browser;
  private static MeshCluster mesh;

  private Page page;

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .environment(index -> Map.of("MESH_SERVICES", index == 0 ? "none" : "all"))
            .each(
                (node, index) ->
                    node.hostWith(CONTRACT, BrowserFormsTest::service)
                        .expose(CONTRACT, BrowserFormsTest::routes))
            .start();
  }

  private static void routes(RouteBuilder<Command> http) {
    http.get(
            "/form",
            Show.class,
            route ->
                route.produces("text/html").responseHeader("Referrer-Policy", "{request.policy}"))
        .get(
            "/sandboxed",
            Show.class,
            route ->
                route
                    .produces("text/html")
                    .responseHeader("Content-Security-Policy", "sandbox allow-forms allow-scripts"))
        .post("/saved", Save.class, route -> route.form().maxBody(10_000_000));
  }

  private static Behavior<Command> service(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .on(Show.class, Show::replyTo, (show, unused) -> form(show.encoding()))
        .on(Save.class, Save::replyTo, (save, unused) -> save(save))
        .build();
  }

  private static String form(String encoding) {
    return FORM.formatted(mesh.uri(mesh.node(0), "/saved"), encoding);
  }

  private static String save(Save save) {
    List<FormFile> files = new ArrayList<>(save.cover().stream().toList());
    files.addAll(save.photos());
    for (FormFile file : files) {
      try (InputStream contents = file.open()) {
        FILES.add(FormFile.of(file.name(), file.mediaType(), contents.readAllBytes()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    MESSAGES.add(save);
    return "saved";
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() {
    MESSAGES.clear();
    FILES.clear();
    page = browser.window(1280, ColorScheme.LIGHT);
  }

  @AfterEach
  void close() {
    page.context().close();
  }

  private void show(int node, String encoding, String policy) {
    String path = "/form?encoding=" + encoding + "&policy=" + policy;
    assertThat(page.navigate(mesh.uri(mesh.node(node), path).toString()).status()).isEqualTo(200);
  }

  private Response click(String control) {
    Response response = page.waitForResponse("**/saved", () -> page.click(control));
    page.waitForURL("**/saved");
    return response;
  }

  private static Save saved(Response response) {
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    return MESSAGES.remove();
  }

  private static void assertRefused(Response response, String advice) {
    assertThat(response.status()).isEqualTo(403);
    assertThat(response.text()).contains(advice).doesNotContain("If a proxy rewrites");
    assertThat(MESSAGES).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {URL_ENCODED, MULTIPART})
  void untouchedControlsAreAbsent(String encoding) {
    show(0, encoding, "same-origin");
    Save save = saved(click("#image"));
    assertThat(save)
        .extracting("age", "born", "arrival", "size", "cover", "address")
        .containsOnly(Optional.empty());
    assertThat(save)
        .extracting("name", "news", "terms", "sizes", "photos")
        .containsExactly("", false, false, List.of(), List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {URL_ENCODED, MULTIPART})
  void filledControlsBind(String encoding) {
    show(0, encoding, "same-origin");
    page.fill("#name", "Zoë & Co");
    page.check("#news");
    page.check("#terms");
    page.fill("#age", "41");
    page.fill("#born", "1985-02-03");
    page.fill("#arrival", "2026-05-04T10:00");
    page.selectOption("#size", "LARGE");
    page.selectOption("#sizes", new String[] {"SMALL", "LARGE"});
    page.fill("#address", "{\n\"city\": \"Köln\", \"zip\": 50667}");
    assertThat(saved(click("#button")))
        .extracting("name", "news", "terms", "age", "born", "arrival", "size", "sizes", "address")
        .containsExactly(
            "Zoë & Co",
            true,
            true,
            Optional.of(41),
            Optional.of(LocalDate.of(1985, 2, 3)),
            Optional.of(LocalDateTime.of(2026, 5, 4, 10, 0)),
            Optional.of(Size.LARGE),
            List.of(Size.SMALL, Size.LARGE),
            Optional.of(new Address("Köln", 50667)));
  }

  @Test
  void severalFilesPrecedeTheFields() {
    byte[] large = new byte[3_000_000];
    new Random(1).nextBytes(large);
    byte[] small = {1, 2, 3};
    show(0, MULTIPART, "same-origin");
    page.setInputFiles("#cover", new FilePayload("größe 1.png", "image/png", small));
    page.setInputFiles(
        "#photos",
        new FilePayload[] {
          new FilePayload("large.jpg", "image/jpeg", large),
          new FilePayload("empty.txt", "text/plain", new byte[0])
        });
    page.fill("#name", "Ann");
    assertThat(saved(click("#button")).name()).isEqualTo("Ann");
    assertThat(FILES)
        .containsExactly(
            FormFile.of("größe 1.png", "image/png", small),
            FormFile.of("large.jpg", "image/jpeg", large),
            FormFile.of("empty.txt", "text/plain", new byte[0]));
  }

  @Test
  void scriptSendsAJsonBlobBesideAFile() {
    show(0, MULTIPART, "same-origin");
    Object reply =
        page.evaluate(
            """
            async () => {
              const body = new FormData(document.forms[0]);
              const json = JSON.stringify({ city: "Köln", zip: 1 });
              body.set("address", new Blob([json], { type: "application/json" }));
              body.set("cover", new File(["a"], "a.txt", { type: "text/plain" }));
              return (await fetch("/saved", { method: "POST", body })).text();
            }
            """);
    assertThat(reply).isEqualTo("\"saved\"");
    assertThat(MESSAGES.remove().address()).hasValue(new Address("Köln", 1));
    assertThat(FILES).containsExactly(FormFile.of("a.txt", "text/plain", "a".getBytes(UTF_8)));
  }

  @Test
  void pageWithoutAReferrerMaySubmitToItsOwnOrigin() {
    show(0, URL_ENCODED, "no-referrer");
    Response response = click("#button");
    assertThat(response.request().headerValue("Origin")).isEqualTo("null");
    assertThat(saved(response).name()).isEmpty();
  }

  @Test
  void pageOfAnotherOriginIsRefused() {
    show(1, URL_ENCODED, "origin");
    assertRefused(click("#button"), "belongs to another origin");
    show(1, MULTIPART, "no-referrer");
    assertRefused(click("#button"), "Serve the page from this origin");
  }

  @Test
  void sandboxedPageIsRefusedAsCrossSite() {
    page.navigate(
        mesh.uri(mesh.node(0), "/sandboxed?encoding=" + MULTIPART + "&policy=").toString());
    Response response = click("#button");
    assertThat(response.request().headerValue("Sec-Fetch-Site")).isEqualTo("cross-site");
    assertRefused(response, "sandboxed");
  }
}
