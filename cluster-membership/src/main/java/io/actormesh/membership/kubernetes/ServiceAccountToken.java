package io.actormesh.membership.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.Optional;

/** Reads the claims of the pod's own token, which name its service account without a request. */
final class ServiceAccountToken {

  private ServiceAccountToken() {}

  /**
   * Returns a reference to the token's service account, or empty if the token names none in the
   * namespace. Kubernetes treats an owner in another namespace as deleted.
   */
  static Optional<Pod.Owner> account(String token, String namespace) {
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    String payload;
    try {
      payload = new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    JsonNode claims = KubernetesApi.parseJson(payload).path("kubernetes.io");
    String name = claims.at("/serviceaccount/name").asText();
    String uid = claims.at("/serviceaccount/uid").asText();
    return claims.path("namespace").asText().equals(namespace) && !uid.isEmpty()
        ? Optional.of(new Pod.Owner("v1", "ServiceAccount", name, uid))
        : Optional.empty();
  }
}
