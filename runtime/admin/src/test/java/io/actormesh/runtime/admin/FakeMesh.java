package io.actormesh.runtime.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A fixed view of two nodes: n1 hosts cart, and n2 hosts stock. */
final class FakeMesh implements MeshView {

  private static final String SINCE = "2026-05-01T10:00:00Z";

  static final EndpointView STOCK =
      new EndpointView(
          "n2/0", "n2", 0, "b", "1.2", Map.of("tier", "gold"), "READY", 1, "healthy", "", SINCE, 1);
  static final EndpointView CART =
      new EndpointView(
          "n1/0",
          "n1",
          0,
          "a",
          "1.2",
          Map.of("actormesh.keys", "cartId;4;0-1,3"),
          "SERVING",
          1,
          "healthy",
          "The node is draining.",
          SINCE,
          0);

  @Override
  public List<NodeView> nodes() {
    return List.of(
        new NodeView(
            "n1",
            "127.0.0.1:7355",
            "2a",
            "a",
            "1.2",
            Map.of("k", "v"),
            "READY",
            "up",
            "",
            SINCE,
            true,
            List.of(),
            List.of(),
            true),
        new NodeView(
            "n2",
            "127.0.0.1:7356",
            "2b",
            "b",
            "1.2",
            Map.of(),
            "READY",
            "up",
            "unreachable according to n1",
            SINCE,
            false,
            List.of("n1"),
            List.of("n1", "n3"),
            false));
  }

  @Override
  public List<ServiceSummary> services() {
    return List.of(
        new ServiceSummary("cart", 1, 1, 0, true), new ServiceSummary("stock", 1, 1, 1, false));
  }

  @Override
  public Optional<ServiceView> service(String name) {
    return switch (name) {
      case "stock" -> Optional.of(new ServiceView("stock", false, List.of(STOCK)));
      case "cart" -> Optional.of(new ServiceView("cart", true, List.of(CART)));
      default -> Optional.empty();
    };
  }

  @Override
  public Optional<Map<String, Object>> policy(String service) {
    return service.equals("stock")
        ? Optional.of(Map.of("service", "stock", "values", Map.of("codec", "cbor")))
        : Optional.empty();
  }

  @Override
  public Optional<Map<String, String>> explainRequest(
      String method, String url, Map<String, String> headers) {
    return Optional.of(Map.of("route", "/*", "action", "forward to site as " + url));
  }

  @Override
  public Optional<Map<String, Object>> explain(String service, Map<String, String> attributes) {
    return service.equals("stock")
        ? Optional.of(Map.of("picked", "n2/0", "asked", attributes))
        : Optional.empty();
  }

  @Override
  public Map<String, String> schemas(String service) {
    return Map.of();
  }

  @Override
  public Instant now() {
    return Instant.parse(SINCE);
  }

  @Override
  public List<Map<String, Object>> mirrored(String service) {
    return List.of(Map.of("operation", "reserve", "differences", List.of("owner: ann / bob")));
  }
}
