package io.actormesh.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.actormesh.demo.Outcome.Kind;
import io.actormesh.demo.ShopRequest.Order;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The classification of a response or an I/O failure. The components have the same meaning as in
 * {@link Outcome}.
 */
record Verdict(Kind kind, String code, String started, String detail) {

  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** An error code. If a service has passed on a failure, group 1 is the code of its cause. */
  private static final Pattern CODE =
      Pattern.compile("(?:MESH-SERVICE-FAILED: \\[grpc-status \\w+] )?(MESH-[A-Z]+(?:-[A-Z]+)*)");

  static Verdict of(HttpConnection.Response response, @Nullable Order order) {
    if (response.status() < 300) {
      String warehouse = order == null ? "" : json(response.body()).path("warehouse").asText();
      return new Verdict(Kind.SUCCEEDED, warehouse, "", "");
    }
    JsonNode body = json(response.body());
    String code = body.path("code").asText();
    String detail = body.path("detail").asText();
    if (code.isEmpty()) {
      return new Verdict(Kind.NO_ERROR_CODE, "HTTP " + response.status(), "", response.body());
    }
    return code.equals("MESH-REJECTED")
        ? rejected(detail, order)
        : new Verdict(Kind.FAILED, code, body.path("started").asText(), detail);
  }

  static Verdict of(IOException failure) {
    return failure instanceof SocketTimeoutException
        ? new Verdict(Kind.NO_RESPONSE, "no response", "", failure.toString())
        : new Verdict(Kind.LOST, "connection lost", "", failure.toString());
  }

  /**
   * Classifies a {@code MESH-REJECTED} response. The rejection counts as a mesh failure if its
   * detail message contains an error code, which checkout adds when it finds no warehouse or gives
   * up on pricing.
   */
  private static Verdict rejected(String detail, @Nullable Order order) {
    Matcher inner = CODE.matcher(detail);
    if (inner.find()) {
      return new Verdict(Kind.FAILED, inner.group(1), "maybe", detail);
    }
    return order != null && order.tooLarge()
        ? new Verdict(Kind.REJECTED, "", "", detail)
        : new Verdict(Kind.FAILED, "MESH-REJECTED", "yes", detail);
  }

  private static JsonNode json(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
