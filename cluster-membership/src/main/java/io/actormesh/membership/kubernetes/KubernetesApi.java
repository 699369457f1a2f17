package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.tls.CredentialFiles;
import io.actormesh.membership.tls.Credentials;
import io.actormesh.membership.tls.TlsFileException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lists resources through the Kubernetes API, using the pod's service account. This class is
 * thread-safe.
 */
final class KubernetesApi {

  private static final int OK = 200;

  private final KubernetesSettings settings;
  private final Executor executor;
  private volatile @Nullable HttpClient client;

  KubernetesApi(KubernetesSettings settings, Executor executor) {
    this.settings = settings;
    this.executor = executor;
  }

  /**
   * Returns the pods that match the label selector, regardless of their state. The future fails
   * with {@link MembershipException} if the API does not respond or rejects the request.
   *
   * @throws MembershipException if the API address or the service account files are missing
   */
  CompletableFuture<List<Pod>> pods(String namespace, String selector, Duration timeout) {
    return list("/api/v1", namespace, "pods", "labelSelector", selector, timeout)
        .thenApply(items -> items.stream().map(Pod::new).toList());
  }

  /**
   * Returns the resources that match a selector. Fails in the same way as {@link #pods}.
   *
   * @param group the path of the API group and version, such as {@code /api/v1}
   * @param parameter {@code labelSelector} or {@code fieldSelector}
   */
  CompletableFuture<List<JsonNode>> list(
      String group,
      String namespace,
      String resource,
      String parameter,
      String selector,
      Duration timeout) {
    URI api = settings.address();
    String path =
        group
            + "/namespaces/"
            + namespace
            + "/"
            + resource
            + "?"
            + parameter
            + "="
            + URLEncoder.encode(selector, StandardCharsets.UTF_8);
    HttpRequest request =
        HttpRequest.newBuilder(api.resolve(path))
            .header("Authorization", "Bearer " + token())
            .header("Accept", "application/json")
            .timeout(timeout)
            .build();
    return client()
        .sendAsync(request, BodyHandlers.ofString())
        // The request timeout covers only the response headers, so the body needs a separate
        // timeout.
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .handleAsync(
            (response, failure) -> {
              if (response == null) {
                throw KubernetesErrors.noResponse(api, failure);
              }
              return read(resource, namespace, response);
            },
            executor);
  }

  /** Returns the namespace in which pods are listed. */
  String namespace() {
    return settings.namespace().orElseGet(this::ownNamespace);
  }

  private String ownNamespace() {
    try {
      return Files.readString(settings.namespaceFile()).strip();
    } catch (IOException e) {
      return "default";
    }
  }

  private static List<JsonNode> read(
      String resource, String namespace, HttpResponse<String> response) {
    JsonNode body = parseJson(response.body());
    if (response.statusCode() != OK) {
      throw KubernetesErrors.errorResponse(
          response.statusCode(), body.path("message").asText(), resource, namespace);
    }
    List<JsonNode> items = new ArrayList<>();
    body.path("items").forEach(items::add);
    return items;
  }

  private static JsonNode parseJson(String body) {
    ObjectMapper mapper = new ObjectMapper();
    try {
      return mapper.readTree(body);
    } catch (JsonProcessingException e) {
      // The body is probably a proxy's error page, so only the status code is reported.
      return mapper.createObjectNode();
    }
  }

  /** Reads the service account token. The token is not cached, because Kubernetes rotates it. */
  private String token() {
    try {
      return Files.readString(settings.token()).strip();
    } catch (IOException e) {
      throw KubernetesErrors.unreadableFile("token", settings.token(), e.toString());
    }
  }

  private HttpClient client() {
    HttpClient cached = client;
    if (cached != null) {
      return cached;
    }
    Path authorities = settings.authorities();
    try {
      HttpClient created =
          HttpClient.newBuilder()
              .sslContext(
                  Credentials.read(
                          CredentialFiles.ofClient(authorities), InstantSource.system().instant())
                      .context())
              .executor(executor)
              .build();
      client = created;
      return created;
    } catch (TlsFileException e) {
      throw KubernetesErrors.unreadableFile("API server CA certificate", authorities, e.problem());
    }
  }
}
