package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.external.http.HttpProtocol;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicUrlsTest {

  @ParameterizedTest
  @CsvSource({
    "http://192.0.2.7:81/a?b#c, https://shop.test/app/a?b#c",
    "HTTP://Backend:81, https://shop.test/app",
    "//backend:81/a, https://shop.test/app/a",
    "http://shop.test:81/a, https://shop.test/app/a",
    "http://backend:81/app/a, https://shop.test/app/a",
    "http://backend:81/apple, https://shop.test/app/apple",
    "/items/?page=2, /app/items/?page=2",
    "http://backend:8181/a,",
    "http://backend/a,",
    "http://backend:81@other.test/,",
    "https://shop.test/login,",
    "../a,",
    "?page=2,",
    "mailto:ann@shop.test,"
  })
  void mapsOnlyTheUrlsOfTheInstanceAndOfTheRequestedResource(String url, @Nullable String mapped) {
    HttpHeaders headers =
        new DefaultHttpHeaders()
            .add("x-forwarded-host", "shop.test, edge")
            .add("x-forwarded-proto", "https")
            .add("x-forwarded-prefix", "/app");
    UpstreamRequest request =
        new UpstreamRequest(
            "GET", "/items?page=2", headers, ByteString.emptyByteString(), null, true, 0);
    UpstreamSettings server =
        new UpstreamSettings(
            "192.0.2.7", 81, HttpProtocol.HTTP_1, null, "backend", Duration.ZERO, 1);

    assertThat(PublicUrls.map(url, request, server)).isEqualTo(mapped == null ? url : mapped);
  }
}
