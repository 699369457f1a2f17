package io.actormesh.runtime.ingress.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;

class Http1ResponseEncoderTest {

  @Test
  void serverHeadersReplaceThoseOfTheResponse() {
    HttpResponse response = HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, "{}");
    for (String name :
        new String[] {
          "date", "Content-Length", "Content-Type", "Transfer-Encoding", "Connection"
        }) {
      response = response.addHeader(RawHeader.create(name, "1"));
    }

    assertThat(head(response.addHeader(RawHeader.create("X-Kept", "yes"))).lines())
        .containsExactly(
            "HTTP/1.1 200 OK",
            "X-Kept: yes",
            "Date: today",
            "Content-Type: application/json",
            "Content-Length: 2",
            "Connection: close",
            "");
  }

  @Test
  void statusWithoutContentDeclaresNoBody() {
    assertThat(head(HttpResponse.create().withStatus(204))).doesNotContain("Content-");
    assertThat(head(HttpResponse.create().withStatus(304))).doesNotContain("Content-");
    assertThat(head(HttpResponse.create().withStatus(205))).contains("Content-Length: 0\r\n");
    assertThat(Http1ResponseEncoder.allowsContent(HttpResponse.create().withStatus(205))).isFalse();
  }

  @Test
  void rejectsALineBreakInAHeaderValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> head(HttpResponse.create().addHeader(RawHeader.create("a", "b\r\nc: d"))));
  }

  private static String head(HttpResponse response) {
    return new String(Http1ResponseEncoder.head(response, 2, "today", "close"), ISO_8859_1);
  }
}
