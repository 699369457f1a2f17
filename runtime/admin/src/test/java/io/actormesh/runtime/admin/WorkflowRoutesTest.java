package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Instant;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowRoutesTest {

  private final AdminRoutes routes =
      new AdminRoutes(
          new WorkflowRoutes(
                  new FakeConsumers(Map.of()), () -> Instant.ofEpochSecond(5), Runnable::run)
              .routes(),
          cluster -> fail("unexpected cluster request"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | ''                                                | READ    | 200 | "running" : 2
          GET  | /stok                                             | OPERATE | 404 | 'stock'
          GET  | /stock?stuck=true                                 | OPERATE | 200 | "stuck" : true
          GET  | /stock?stuck=yes                                  | OPERATE | 400 | true or false
          GET  | /stock/instance?id=ann                            | WRITE   | 200 | "state" : {}
          GET  | /stock/instance?id=ann                            | WRITE   | 200 | "nextAttempt" : "now"
          POST | /stock/cancel?id=ann&step=                        | WRITE   | 400 | the name of the current step
          POST | /stock/retry?key=ann                              | WRITE   | 400 | Unknown query parameter 'key'
          POST | /stock/cancel?id=ann                              | WRITE   | 200 | "step" : "order"
          POST | /stock/resolve?id=ann&outcome=succeeded           | WRITE   | 400 | the name of the current step
          POST | /stock/resolve?id=ann&step=order                  | WRITE   | 400 | succeeded or rejected
          POST | /stock/resolve?id=ann&step=order&outcome=rejected | WRITE   | 200 | "id" : "ann"
          """)
  void requestsRequireARoleAndAreValidated(
      String method, String target, AdminRole role, int status, String text) {
    HttpRequest request =
        HttpRequest.create("/mesh/v1/workflows" + target)
            .withMethod(HttpMethods.lookup(method).orElseThrow());

    HttpResponse response = routes.handle(request).toCompletableFuture().join();

    assertThat(routes.find(request).orElseThrow().role()).isEqualTo(role);
    assertThat(response.status().intValue()).isEqualTo(status);
    assertThat(((HttpEntity.Strict) response.entity()).getData().utf8String()).contains(text);
  }
}
