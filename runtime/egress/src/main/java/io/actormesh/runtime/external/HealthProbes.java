package io.actormesh.runtime.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.external.HealthProbe.Result;
import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.Upstream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;

/** The HTTP, gRPC and TCP health probes. */
final class HealthProbes {

  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final String UNIMPLEMENTED = "12";

  /** The start of a framed {@code HealthCheckResponse} message with the status SERVING. */
  private static final ByteString SERVING = ByteString.fromArray(new byte[] {0x08, 0x01});

  private static final int FRAME_HEADER_BYTES = 5;

  private HealthProbes() {}

  static CompletableFuture<Result> tcp(Upstream upstream) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    var unused =
        upstream
            .connect()
            .whenComplete(
                (connected, failure) ->
                    result.complete(
                        failure == null
                            ? Result.HEALTHY
                            : new Result(String.valueOf(failure.getMessage()))));
    var unusedClose = result.thenRun(upstream::close);
    return result;
  }

  /** Sends a GET request. As in Kubernetes, a status from 200 to 399 is healthy. */
  static CompletableFuture<Result> http(Upstream upstream, String path, Runnable startTimeout) {
    return send(
        upstream,
        startTimeout,
        new UpstreamRequest(
            "GET", path, headers(), ByteString.emptyByteString(), null, true, MAX_RESPONSE_BYTES),
        response ->
            response.status() < 400
                ? Result.HEALTHY
                : new Result("GET " + path + " returned status " + response.status()));
  }

  /**
   * Calls {@code grpc.health.v1.Health/Check}.
   *
   * @param service an ASCII name of at most 127 characters, or empty to check the whole server
   */
  static CompletableFuture<Result> grpc(Upstream upstream, String service, Runnable startTimeout) {
    ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER_BYTES + 2 + service.length());
    frame.put((byte) 0).putInt(2 + service.length());
    // The request has one string field with the number 1.
    frame.put((byte) 0x0A).put((byte) service.length()).put(service.getBytes(UTF_8));
    HttpHeaders headers = headers().set("content-type", "application/grpc").set("te", "trailers");
    return send(
        upstream,
        startTimeout,
        new UpstreamRequest(
            "POST",
            "/grpc.health.v1.Health/Check",
            headers,
            ByteString.fromArray(frame.array()),
            null,
            true,
            MAX_RESPONSE_BYTES),
        HealthProbes::evaluateGrpc);
  }

  private static Result evaluateGrpc(UpstreamResponse response) {
    String status = response.trailers().get("grpc-status", response.headers().get("grpc-status"));
    if (UNIMPLEMENTED.equals(status)) {
      // The server responds but has no health service.
      return Result.HEALTHY;
    }
    if (!"0".equals(status)) {
      return new Result(
          status == null
              ? "the gRPC health check returned HTTP status "
                  + response.status()
                  + " without a gRPC status"
              : "the gRPC health check failed with status " + status);
    }
    return response.body().slice(FRAME_HEADER_BYTES, FRAME_HEADER_BYTES + 2).equals(SERVING)
        ? Result.HEALTHY
        : new Result("the gRPC health status is not SERVING");
  }

  private static HttpHeaders headers() {
    return new DefaultHttpHeaders().set("user-agent", "actormesh-health-check");
  }

  private static CompletableFuture<Result> send(
      Upstream upstream,
      Runnable startTimeout,
      UpstreamRequest request,
      Function<UpstreamResponse, Result> evaluate) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    Exchange exchange =
        upstream.send(
            request,
            new ResponseHandler() {
              @Override
              public void onSend() {
                startTimeout.run();
              }

              @Override
              public void onResponse(UpstreamResponse response) {
                result.complete(evaluate.apply(response));
              }

              @Override
              public void onFailure(UpstreamFailure failure) {
                result.complete(new Result(String.valueOf(failure.getMessage())));
              }
            });
    var unused = result.thenRun(exchange::cancel);
    return result;
  }
}
