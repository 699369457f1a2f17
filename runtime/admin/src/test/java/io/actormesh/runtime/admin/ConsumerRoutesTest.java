package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Instant;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerRoutesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | ''                                   | 200 | "oldestPendingMs" : 5000
          GET  | ?scope=local                         | 400 | Unknown query parameter 'scope'
          GET  | /stok                                | 404 | 'stock'
          GET  | /stock?limit=x                       | 400 | limit: 'x'
          GET  | /stock/retry?all=true                | 405 | POST
          POST | /stock/rewind                         | 404 | Path not found
          POST | /stock/retry?key=ann                 | 200 | "retriedKeys" : 1
          POST | /stock/retry?all=true                | 200 | "retriedKeys" : 1
          POST | /stock/retry?key=                    | 400 | either key=<key> or all=true
          POST | /stock/retry?key=ann&all=true        | 400 | either key=<key> or all=true
          POST | /stock/retry?key=ann&sequenceNumber=7 | 200 | "retriedKeys" : 1
          POST | /stock/retry?key=ann&sequenceNumber=8 | 409 | not failing at event 8
          POST | /stock/retry?all=true&sequenceNumber=7 | 400 | requires key=<key>
          GET  | ''                                   | 200 | The counts of stock are lower bounds and 60 s old
          POST | /stock/skip?key=ann                  | 400 | sequenceNumber
          POST | /stock/skip?key=ann&sequenceNumber=7 | 200 | "sequenceNumber" : 7
          POST | /stock/skip?key=bob&sequenceNumber=all | 409 | has no pending events
          POST | /stock/skip?key=ann&sequenceNumber=8 | 409 | not failing at event 8
          POST | /stock/retire                        | 409 | still running on n1
          """)
  void requestsAreValidated(String method, String target, int status, String text) {
    assertThat(send(Map.of(), method, target)).startsWith(status + " ").contains(text);
  }

  @Test
  void consumerIsNotReportedAsUnknownWhileADatabaseIsUnavailable() {
    Map<String, String> missing = Map.of("n2", "Connection refused");

    assertThat(send(missing, "GET", "/mail")).startsWith("503").contains("Connection refused");
    assertThat(send(missing, "GET", "")).startsWith("200").contains("stock", "Connection refused");
  }

  private static String send(Map<String, String> missing, String method, String target) {
    HttpRequest request =
        HttpRequest.create("/mesh/v1/consumers" + target)
            .withMethod(HttpMethods.lookup(method).orElseThrow());
    ConsumerRoutes consumers =
        new ConsumerRoutes(
            new FakeConsumers(missing), () -> Instant.ofEpochSecond(5), Runnable::run);
    HttpResponse response =
        new AdminRoutes(consumers.routes(), cluster -> fail("unexpected cluster request"))
            .handle(request)
            .toCompletableFuture()
            .join();
    return response.status().intValue()
        + " "
        + ((HttpEntity.Strict) response.entity()).getData().utf8String();
  }
}
