package io.actormesh.demo;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Makes one operation of the catalog throw again and again. No other request may fail. */
final class ExceptionScenario implements Scenario {
  private static final int REQUESTS = 60;
  private static final Duration INTERVAL = Duration.ofMillis(40);
  private static final ShopRequest ZERO_MONTHS =
      new ShopRequest("catalog/installment", "GET", "/catalog/piano/installments/0", null, null);

  @Override
  public String title() {
    return "Hit a bug";
  }

  @Override
  public String description() {
    return "A client asks "
        + REQUESTS
        + " times to pay in 0 months, and the catalog divides by zero.";
  }

  @Override
  public Result run(DemoMesh mesh) {
    mesh.traffic().resume();
    int exceptions = 0;
    URI ingress = mesh.alive().get(0).http();
    try (HttpConnection connection = HttpConnection.open(ingress, ShopRequest.TIMEOUT)) {
      for (int i = 0; i < REQUESTS; i++) {
        Verdict verdict = Verdict.of(connection.send(ZERO_MONTHS.encode(ingress)), null);
        exceptions += verdict.code().equals("MESH-SERVICE-FAILED") ? 1 : 0;
        mesh.pause(INTERVAL);
      }
    } catch (IOException e) {
      return Result.aborted("The faulty client lost its connection: " + e);
    }
    Window customers = mesh.traffic().pause();
    List<String> violations = new ArrayList<>(customers.lostRequests());
    if (exceptions == 0) {
      violations.add("No request failed with MESH-SERVICE-FAILED.");
    }
    return new Result(
        exceptions + " exceptions; beside them, " + customers.failed(),
        List.of(
            exceptions
                + " requests failed with MESH-SERVICE-FAILED. For the customers, "
                + customers.failed()
                + "."),
        violations);
  }
}
