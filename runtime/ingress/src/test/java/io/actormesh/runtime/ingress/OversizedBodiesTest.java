package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests unfinished request bodies that exceed the limit of 1000 bytes. Each test waits for the body
 * timeout, because the ingress keeps discarding a rejected body until then.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class OversizedBodiesTest {

  private IngressFixture ingress;

  @BeforeEach
  void open() throws Exception {
    ingress = new IngressFixture(IngressBodiesTest.withBodyTimeout(Duration.ofSeconds(3)));
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void rejectsContentLengthOverLimitBeforeBodyIsSent() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response =
          connection
              .send(
                  RawHttp.head(
                          "POST /shop/greet HTTP/1.1",
                          "Host: a",
                          "Content-Type: application/json",
                          "X-Request-Id: r1",
                          "Content-Length: 1001")
                      + "{")
              .response();

      assertThat(response)
          .startsWith("HTTP/1.1 413 ")
          .contains("\r\nConnection: close\r\n")
          .endsWith(
              "{\"type\":\"urn:actormesh:error:MESH-BODY-TOO-LARGE\","
                  + "\"title\":\""
                  + FailureCode.BODY_TOO_LARGE.meaning()
                  + "\",\"status\":413,"
                  + "\"detail\":\"The request body exceeds the limit of 1000 bytes.\","
                  + "\"code\":\"MESH-BODY-TOO-LARGE\",\"service\":\"shop\",\"operation\":\"greet\","
                  + "\"started\":\"no\","
                  + "\"limit\":{\"name\":\"ingress.max-body\",\"value\":1000},"
                  + "\"fix\":\""
                  + FailureCode.BODY_TOO_LARGE.fix()
                  + "\","
                  + "\"requestId\":\"r1\"}");
      assertThat(connection.isClosed()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 400, 1001})
  void rejectsChunkedBodyAsSoonAsItExceedsLimit(int chunk) throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
              "POST /shop/greet HTTP/1.1",
              "Host: a",
              "Content-Type: application/json",
              "Transfer-Encoding: chunked"));
      StringBuilder chunks = new StringBuilder();
      for (int sent = 0; sent <= 1000; sent += chunk) {
        chunks
            .append(Integer.toHexString(chunk))
            .append("\r\n")
            .append(" ".repeat(chunk))
            .append("\r\n");
      }

      String response = connection.send(chunks.toString()).response();

      assertThat(response).startsWith("HTTP/1.1 413 ").contains("MESH-BODY-TOO-LARGE");
      assertThat(connection.isClosed()).isTrue();
      assertThat(ingress.gateway.messages).isEmpty();
    }
  }
}
