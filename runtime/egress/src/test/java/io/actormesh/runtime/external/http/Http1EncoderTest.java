package io.actormesh.runtime.external.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscriber;

class Http1EncoderTest {

  private final Http1Encoder encoder = new Http1Encoder(UnpooledByteBufAllocator.DEFAULT, "", "a");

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
    assertThat(text(encoder.chunk(ByteString.emptyByteString()))).isEmpty();
    assertThat(text(encoder.chunk(ByteString.fromString("0123456789"))))
        .isEqualTo("a\r\n0123456789\r\n");
    assertThat(text(encoder.finish(new DefaultHttpHeaders().add("c", "d").add("Trailer", "c"))))
        .isEqualTo("0\r\nc: d\r\n\r\n");
  }

  @Test
  void bodyWithADeclaredLengthHasNoTrailers() {
    assertThat(start(new DefaultHttpHeaders().add("Content-Length", "1"), new UnreadBody()))
        .endsWith("host: a\r\ncontent-length: 1\r\n\r\n");
    assertThat(text(encoder.chunk(ByteString.fromString("x")))).isEqualTo("x");
    assertThat(text(encoder.finish(new DefaultHttpHeaders().add("c", "d")))).isEmpty();
  }

  private String start(HttpHeaders headers, @Nullable StreamedBody stream) {
    ByteString body = ByteString.fromString("hi");
    return text(encoder.start(new UpstreamRequest("POST", "/b", headers, body, stream, false, 0)));
  }

  private static String text(ByteBuf bytes) {
    String text = bytes.toString(ISO_8859_1);
    bytes.release();
    return text;
  }

  private static final class UnreadBody implements StreamedBody {
    @Override
    public void subscribe(Subscriber<? super ByteString> subscriber) {}
  }
}
