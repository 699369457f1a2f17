package io.actormesh.runtime.external.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequestEncoder;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscriber;

class Http1EncoderTest {

  private final EmbeddedChannel channel = new EmbeddedChannel(new HttpRequestEncoder());

  @Test
  void framingIgnoresTheHeadersOfTheRequest() {
    HttpHeaders headers =
        new DefaultHttpHeaders().add("Content-Length", "9").add("Transfer-Encoding", "chunked");

    assertThat(start(headers, null))
        .isEqualTo("POST /b HTTP/1.1\r\nhost: a\r\ncontent-length: 2\r\n\r\nhi");
  }

  @Test
  void emptyChunkDoesNotEndAChunkedBody() {
    assertThat(start(new DefaultHttpHeaders(), new UnreadBody()))
        .endsWith("transfer-encoding: chunked\r\n\r\n");
    assertThat(text(Unpooled.EMPTY_BUFFER)).isEmpty();
    assertThat(text(Unpooled.copiedBuffer("0123456789", ISO_8859_1)))
        .isEqualTo("a\r\n0123456789\r\n");
    assertThat(
            text(
                RequestHeads.http1Trailers(
                    new DefaultHttpHeaders().add("c", "d").add("Trailer", "c"))))
        .isEqualTo("0\r\nc: d\r\n\r\n");
  }

  @Test
  void bodyWithADeclaredLengthHasNoTrailers() {
    assertThat(start(new DefaultHttpHeaders().add("Content-Length", "1"), new UnreadBody()))
        .endsWith("host: a\r\ncontent-length: 1\r\n\r\n");
    assertThat(text(Unpooled.copiedBuffer("x", ISO_8859_1))).isEqualTo("x");
    assertThat(text(RequestHeads.http1Trailers(new DefaultHttpHeaders().add("c", "d")))).isEmpty();
  }

  private String start(HttpHeaders headers, @Nullable StreamedBody stream) {
    ByteString body = ByteString.fromString("hi");
    return text(
        RequestHeads.http1(
            new UpstreamRequest("POST", "/b", headers, body, stream, false, 0), "", "a"));
  }

  private String text(Object message) {
    channel.writeOutbound(message);
    StringBuilder text = new StringBuilder();
    while (channel.readOutbound() instanceof ByteBuf bytes) {
      text.append(bytes.toString(ISO_8859_1));
      bytes.release();
    }
    return text.toString();
  }

  private static final class UnreadBody implements StreamedBody {
    @Override
    public void subscribe(Subscriber<? super ByteString> subscriber) {}
  }
}
