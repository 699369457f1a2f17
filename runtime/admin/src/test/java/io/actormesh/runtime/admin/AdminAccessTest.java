package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminAccessTest {

  private static final String TOKEN = "0123456789abcdef";
  private static final HttpRequest REQUEST_WITHOUT_TOKEN =
      HttpRequest.POST("/mesh/v1/nodes/n1/drain");

  @TempDir Path folder;

  private static AdminAccess withToken(String token) {
    return AdminAccess.of(Optional.of(token), Optional.empty(), Optional.empty(), true, true);
  }

  private static Optional<HttpResponse> rejection(AdminAccess access, HttpRequest request) {
    return access.authorize(request, AdminRole.OPERATE).rejection();
  }

  private static HttpRequest requestWithHeader(String name, String value) {
    return REQUEST_WITHOUT_TOKEN.addHeader(RawHeader.create(name, value));
  }

  private static void assertRejected(
      AdminAccess access, HttpRequest request, int status, String... expectedTexts) {
    HttpResponse rejection = rejection(access, request).orElseThrow();
    assertThat(rejection.status().intValue()).isEqualTo(status);
    String body = ((HttpEntity.Strict) rejection.entity()).getData().utf8String();
    assertThat(body).contains(expectedTexts);
  }

  @Test
  void openAccessAllowsAllButCrossOriginRequests() {
    AdminAccess open =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), true, true);
    assertThat(rejection(open, REQUEST_WITHOUT_TOKEN)).isEmpty();
    assertThat(rejection(open, requestWithHeader("Origin", "http://localhost:7626"))).isEmpty();
    assertThat(rejection(open, requestWithHeader("Origin", "http://127.0.0.1:3000"))).isEmpty();
    assertRejected(
        open, requestWithHeader("Origin", "https://localhost.evil.example"), 403, "evil");
    assertRejected(open, requestWithHeader("Origin", "null"), 403, "MESH-FORBIDDEN");
  }

  @Test
  void hiddenOriginIsAllowedOnlyForAPageOfTheLoopbackPort() {
    AdminAccess open =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), true, true);
    assertThat(rejection(open, withHiddenOrigin("localhost:7626", "same-origin"))).isEmpty();
    assertRejected(open, withHiddenOrigin("localhost:7626", "cross-site"), 403, "null");
    assertRejected(open, withHiddenOrigin("rebound.example:7626", "same-origin"), 403, "rebound");
  }

  @Test
  void loopbackPortNeedsATokenUnderANameThatDnsCanRebind() {
    AdminAccess open =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), true, false);
    AdminAccess readable =
        AdminAccess.of(Optional.of(TOKEN), Optional.empty(), Optional.empty(), true, false);
    for (AdminAccess access : List.of(open, readable)) {
      for (String host : List.of("localhost:7626", "n1.LOCALHOST", "127.0.0.2:80", "[::1]:7626")) {
        assertThat(access.authorize(requestWithHeader("Host", host), AdminRole.READ).rejection())
            .isEmpty();
      }
      for (String host :
          List.of("rebound.example:7626", "localhost.example", "127.0.0.1.example")) {
        assertThat(access.authorize(requestWithHeader("Host", host), AdminRole.READ).rejection())
            .isPresent();
      }
    }
    HttpRequest named = requestWithHeader("Host", "admin.example");
    assertRejected(open, named, 403, "admin.example", "MESH_ADMIN_TOKEN");
    assertThat(
            rejection(
                readable, named.addHeader(RawHeader.create("Authorization", "Bearer " + TOKEN))))
        .isEmpty();
  }

  private static HttpRequest withHiddenOrigin(String host, String site) {
    return requestWithHeader("Origin", "null")
        .addHeader(RawHeader.create("Host", host))
        .addHeader(RawHeader.create("Sec-Fetch-Site", site));
  }

  @Test
  void rejectionNamesTheSettingsIfNoTokenIsConfigured() {
    AdminAccess closed =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), false, true);
    assertRejected(
        closed, REQUEST_WITHOUT_TOKEN, 403, "actormesh.admin.token-file", "MESH_ADMIN_TOKEN");
    assertRejected(closed, requestWithHeader("Authorization", "Bearer "), 403, "MESH-FORBIDDEN");
  }

  @Test
  void configuredTokenIsRequiredEvenWithOpenAccess() {
    assertThat(rejection(withToken(TOKEN), requestWithHeader("Authorization", "Bearer " + TOKEN)))
        .isEmpty();
    assertThat(rejection(withToken(TOKEN), requestWithHeader("authorization", "bearer " + TOKEN)))
        .isEmpty();
    assertRejected(
        withToken(TOKEN),
        REQUEST_WITHOUT_TOKEN,
        401,
        "MESH-UNAUTHENTICATED",
        "Authorization: Bearer");
    assertThat(
            rejection(withToken(TOKEN), REQUEST_WITHOUT_TOKEN)
                .orElseThrow()
                .getHeader("WWW-Authenticate"))
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bearer 0123456789abcdeF", "Bearer 0123456789abcde", "Bearer ", "Bearer"})
  void rejectsInvalidToken(String authorization) {
    assertRejected(
        withToken(TOKEN), requestWithHeader("Authorization", authorization), 401, "MESH-");
  }

  @Test
  void tokenFileSupportsMultipleTokensAndIsReloaded() throws IOException {
    Path file = folder.resolve("tokens");
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(file), Optional.empty(), true, true);
    HttpRequest request = requestWithHeader("Authorization", "Bearer " + TOKEN);
    assertRejected(access, request, 403, "tokens", "token-file");
    Files.writeString(file, "short\n");
    assertRejected(access, requestWithHeader("Authorization", "Bearer short"), 403, "at least 16");
    Files.writeString(file, "fedcba9876543210\n  " + TOKEN + "\n\n");
    assertThat(rejection(access, request)).isEmpty();
    Files.writeString(file, "fedcba9876543210\n");
    assertRejected(access, request, 401, "MESH-BAD-CREDENTIALS");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"####################", "#old write fedcba9876543210", "  # fedcba9876543210"})
  void commentIsNotAToken(String comment) throws IOException {
    Path file =
        Files.writeString(folder.resolve("tokens"), comment + "\nops write " + TOKEN + " # Ann");
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(file), Optional.empty(), false, true);
    String lastWord = comment.substring(comment.lastIndexOf(' ') + 1);

    assertRejected(access, requestWithHeader("Authorization", "Bearer " + lastWord), 401, "MESH-");
    assertThat(rejection(access, requestWithHeader("Authorization", "Bearer " + TOKEN))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bob all fedcba9876543210",
        "bob write fedcba",
        "deployment-pipeline #write fedcba9876543210",
        "--------------------",
        "//bob write fedcba9876543210",
        "bob write ${TOKEN_OF_THE_USER_BOB}"
      })
  void malformedLineIsReportedByNumberAndKeepsTheRemainingTokens(String line) throws IOException {
    Path file = Files.writeString(folder.resolve("tokens"), TOKEN);
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(file), Optional.empty(), false, true);
    access.refresh();
    Files.writeString(file, "# The tokens\n" + line + "\n" + TOKEN);

    assertThat(rejection(access, requestWithHeader("Authorization", "Bearer " + TOKEN))).isEmpty();
    assertThat(access.warnings())
        .singleElement()
        .asString()
        .contains("tokens:2")
        .doesNotContain("fedcba");
    assertThat(AdminAccess.check(Optional.empty(), Optional.of(file)))
        .singleElement()
        .asString()
        .contains("tokens:2");

    Files.writeString(file, "#" + TOKEN);
    assertThat(rejection(access, requestWithHeader("Authorization", "Bearer " + TOKEN)))
        .isPresent();
    assertThat(access.warnings()).isEmpty();
  }

  @Test
  void tokenHasNameAndRole() throws IOException {
    String lines = "grafana read r123456789abcdef\nann operate o123456789abcdef";
    Path file = Files.writeString(folder.resolve("roles"), lines);
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(file), Optional.empty(), false, true);
    HttpRequest reader = requestWithHeader("Authorization", "Bearer r123456789abcdef");
    HttpRequest operator = requestWithHeader("Authorization", "Bearer o123456789abcdef");

    assertThat(access.authorize(reader, AdminRole.READ).rejection()).isEmpty();
    assertRejected(access, reader, 403, "grafana has the role read", "requires the role operate");
    assertThat(access.authorize(operator, AdminRole.OPERATE))
        .isEqualTo(new AdminAccess.Result("ann", Optional.empty()));
    assertThat(access.authorize(operator, AdminRole.WRITE).rejection()).isPresent();
    assertThat(access.authorize(REQUEST_WITHOUT_TOKEN, AdminRole.READ).rejection()).isPresent();
  }

  @Test
  void anonymousReadsAreAllowedIfReadingIsOpenOrNoTokenExists() {
    AdminAccess none =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), false, true);
    AdminAccess open =
        AdminAccess.of(Optional.of(TOKEN), Optional.empty(), Optional.empty(), false, false);
    assertThat(none.allowsAnonymous(REQUEST_WITHOUT_TOKEN, AdminRole.READ)).isTrue();
    assertThat(open.allowsAnonymous(REQUEST_WITHOUT_TOKEN, AdminRole.READ)).isTrue();
    assertThat(withToken(TOKEN).allowsAnonymous(REQUEST_WITHOUT_TOKEN, AdminRole.READ)).isFalse();
  }

  @Test
  void hasReadTokenRequiresValidTokenEvenIfReadingIsOpen() throws IOException {
    Path file = Files.writeString(folder.resolve("readers"), "grafana read r123456789abcdef");
    AdminAccess access =
        AdminAccess.of(Optional.of(TOKEN), Optional.of(file), Optional.empty(), true, false);
    assertThat(access.hasReadToken("Bearer r123456789abcdef")).isTrue();
    assertThat(access.hasReadToken("bearer " + TOKEN)).isTrue();
    assertThat(access.hasReadToken("Bearer r123456789abcdeF")).isFalse();
    assertThat(access.hasReadToken(TOKEN)).isFalse();
    assertThat(access.hasReadToken("1")).isFalse();

    AdminAccess none =
        AdminAccess.of(Optional.empty(), Optional.empty(), Optional.empty(), true, false);
    assertThat(none.hasReadToken("Bearer ")).isFalse();
  }
}
