package io.actormesh.runtime.ingress.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;

class Http1ResponseEncoderTest {

  @Test
  void serverHeadersReplaceThoseOfTheResponse() {
    HttpResponse response = HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, "{}");
    for (String name :
        new String[] {"date", "Content-Length", "Content-Type", "Transfer-Encoding"}) {
      response = response.addHeader(RawHeader.create(name, "1"));
    }

    assertThat(head(response.addHeader(RawHeader.create("X-Kept", "yes"))).lines())
        .containsExactly(
            "HTTP/1.1 200 OK",
            "X-Kept: yes",
            "Date: Thu, 01 Jan 1970 00:00:00 GMT",
            "Content-Type: application/json",
            "Content-Length: 2",
            "",
            "{}");
  }

  @Test
  void statusWithoutContentDeclaresNoBody() {
    assertThat(head(HttpResponse.create().withStatus(204))).doesNotContain("Content-");
    assertThat(head(HttpResponse.create().withStatus(304))).doesNotContain("Content-");
    assertThat(head(HttpResponse.create().withStatus(205))).endsWith("content-length: 0\r\n\r\n");
  }

  @Test
  void rejectsALineBreakInAHeaderValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> head(HttpResponse.create().addHeader(RawHeader.create("a", "b\r\nc: d"))));
  }

  private static String head(HttpResponse response) {
    var dates = new DateHeader(InstantSource.fixed(Instant.EPOCH));
    var headers = ResponseHead.http1(response, dates, OptionalLong.of(2));
    var channel = new EmbeddedChannel(new HttpResponseEncoder());
    channel.writeOutbound(
        ResponseHead.full(response, headers, Unpooled.copiedBuffer("{}", ISO_8859_1)));
    StringBuilder text = new StringBuilder();
    while (channel.readOutbound() instanceof ByteBuf bytes) {
      text.append(bytes.toString(ISO_8859_1));
      bytes.release();
    }
    return text.toString();
  }
}
