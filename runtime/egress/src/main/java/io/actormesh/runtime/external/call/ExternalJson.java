package io.actormesh.runtime.external.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import java.io.IOException;

/**
 * The JSON form of exchanges with external services. It omits headers and query strings, because no
 * contract marks the secrets in them.
 */
final class ExternalJson {

  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private ExternalJson() {}

  static byte[] request(UpstreamRequest request) {
    int query = request.target().indexOf('?');
    String path = query < 0 ? request.target() : request.target().substring(0, query);
    return bytes(JSON.createObjectNode().put("method", request.method()).put("path", path));
  }

  static byte[] response(UpstreamResponse response, boolean withBody) {
    ObjectNode json = JSON.createObjectNode().put("status", response.status());
    String grpcStatus =
        response.trailers().get("grpc-status", response.headers().get("grpc-status"));
    if (grpcStatus != null) {
      json.put("grpcStatus", grpcStatus);
    }
    if (withBody) {
      byte[] body = response.body().toArray();
      try {
        json.replace("body", body.length == 0 ? json.nullNode() : JSON.readTree(body));
      } catch (IOException notJson) {
        json.put("body", body);
      }
    }
    return bytes(json);
  }

  private static byte[] bytes(ObjectNode json) {
    return json.toString().getBytes(UTF_8);
  }
}
