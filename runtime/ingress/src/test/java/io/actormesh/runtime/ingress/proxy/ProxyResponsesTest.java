package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.junit.jupiter.api.Test;

class ProxyResponsesTest {

  @Test
  void dropsTheTrailersThatHttp1Forbids() {
    HttpHeaders received =
        new DefaultHttpHeaders()
            .add("trailer", "checksum")
            .add("content-length", "1")
            .add("transfer-encoding", "chunked")
            .add("checksum", "7");

    assertThat(new ProxyResponses(false).trailers(received))
        .extracting(HttpHeader::name)
        .containsExactly("checksum");
  }
}
