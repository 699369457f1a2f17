package io.actormesh.runtime.admin;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.actormesh.runtime.tap.TapBatch;
import io.actormesh.runtime.tap.TappedCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which application data each admin role sees, and for how long. */
class RedactedRoutesTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final String READER = "r123456789abcdef";
  private static final String WRITER = "w123456789abcdef";
  private static final TappedCall CALL =
      new TappedCall(
          1,
          "n1",
          "cart",
          "secret-user",
          "stock",
          "reserve",
          "OK",
          "n2/0",
          1,
          900,
          10,
          20,
          "",
          Map.of("x-user", "secret-header"),
          "secret-message",
          "secret-reply",
          "secret-key");

  @TempDir Path folder;
  private Path tokens;

  @BeforeEach
  void writeTokens() throws IOException {
    tokens =
        Files.writeString(folder.resolve("tokens"), "bob read " + READER + "\nann write " + WRITER);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void onlyWriteRoleSeesKeysUsersHeadersAndBodies() throws Exception {
    Source<TapBatch, ?> calls = Source.single(new TapBatch("n1", List.of(CALL), 0));

    assertThat(tap(calls, READER).get(10, SECONDS)).contains("reserve").doesNotContain("secret");
    assertThat(tap(calls, WRITER).get(10, SECONDS))
        .contains("secret-user", "secret-header", "secret-message", "secret-reply", "secret-key");
  }

  @Test
  void onlyWriteRoleSeesDifferencesOfMirroredReplies() throws Exception {
    List<AdminRoute> routes =
        new MeshRoutes(
                new FakeMesh(),
                () -> fail("not called"),
                timeout -> fail("not called"),
                new FakeHistory(),
                new FakeConsumers(Map.of()),
                Runnable::run)
            .routes();
    String path = "/mesh/v1/services/stock/mirrored";

    assertThat(get(routes, path, READER).get(10, SECONDS))
        .contains("reserve")
        .doesNotContain("bob");
    assertThat(get(routes, path, WRITER).get(10, SECONDS)).contains("owner: ann / bob");
  }

  @Test
  void tapEndsWhenItsTokenLosesItsRole() throws Exception {
    CompletableFuture<String> tap = tap(Source.never(), WRITER);
    assertThat(tap).isNotDone();

    Files.writeString(tokens, "ann read " + WRITER);

    assertThat(tap.get(10, SECONDS)).isBlank();
  }

  private CompletableFuture<String> tap(Source<TapBatch, ?> calls, String token) throws Exception {
    TapRoute route =
        new TapRoute((filter, node) -> calls.mapMaterializedValue(any -> NotUsed.getInstance()));
    return get(route.routes(), "/mesh/v1/tap", token);
  }

  private CompletableFuture<String> get(List<AdminRoute> served, String path, String token)
      throws Exception {
    AdminRoutes routes = new AdminRoutes(served, request -> fail("not called"));
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(tokens), Optional.empty(), false, true);
    HttpRequest request =
        HttpRequest.GET(path).addHeader(RawHeader.create("Authorization", "Bearer " + token));
    return new AdminGuard(access, routes, Runnable::run)
        .handle(request, routes::handle)
        .toCompletableFuture()
        .get(10, SECONDS)
        .entity()
        .getDataBytes()
        .runFold("", (text, bytes) -> text + bytes.utf8String(), KIT.system())
        .toCompletableFuture();
  }
}
