package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.tls.CredentialFiles;
import io.actormesh.membership.tls.Credentials;
import io.actormesh.membership.tls.TlsFileException;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches resources through the Kubernetes API, using the pod's service account. This
 * class is thread-safe.
 */
final class KubernetesApi {

  private static final int OK = 200;
  private static final String JSON = "application/json";
  private static final String METADATA =
      JSON + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, " + JSON;
  private static final ObjectMapper MAPPER = new ObjectMapper();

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
    return list(ResourceQuery.pods(namespace).with("labelSelector", selector), timeout)
        .thenApply(
            list -> {
              List<Pod> pods = new ArrayList<>();
              list.path("items").forEach(item -> pods.add(new Pod(item)));
              return pods;
            });
  }

  /**
   * Returns the list of the resources that match a query. Fails in the same way as {@link #pods}.
   */
  CompletableFuture<JsonNode> list(ResourceQuery query, Duration timeout) {
    return send(query, JSON, BodyHandlers.ofString(), timeout)
        .thenApply(response -> read(query, response));
  }

  /** Returns a list like {@link #list}, whose items have only their metadata. */
  CompletableFuture<JsonNode> listMetadata(ResourceQuery query, Duration timeout) {
    return send(query, METADATA, BodyHandlers.ofString(), timeout)
        .thenApply(response -> read(query, response));
  }

  /**
   * Runs a watch until the server ends it. Only an error response has a body in the result.
   *
   * @param events receives one line of JSON per event
   */
  CompletableFuture<HttpResponse<String>> watch(
      ResourceQuery query, Flow.Subscriber<String> events, Duration timeout) {
    return send(
        query,
        JSON,
        head ->
            head.statusCode() == OK
                ? BodySubscribers.fromLineSubscriber(
                    events, ended -> "", StandardCharsets.UTF_8, "\n")
                : BodySubscribers.ofString(StandardCharsets.UTF_8),
        timeout);
  }

  private CompletableFuture<HttpResponse<String>> send(
      ResourceQuery query, String accept, BodyHandler<String> body, Duration timeout) {
    URI api = settings.address();
    HttpRequest request =
        HttpRequest.newBuilder(api.resolve(query.target()))
            .header("Authorization", "Bearer " + token())
            .header("Accept", accept)
            .timeout(timeout)
            .build();
    CompletableFuture<HttpResponse<String>> exchange = client().sendAsync(request, body);
    // The request timeout covers only the response headers, so the body needs a separate timeout.
    return Timers.system()
        .orTimeout(exchange.copy(), timeout)
        .handleAsync(
            (response, failure) -> {
              if (response == null) {
                // The client's other connections probably lead to the same lost server.
                exchange.cancel(true);
                client = null;
                throw KubernetesErrors.noResponse(api, failure);
              }
              return response;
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

  private static JsonNode read(ResourceQuery query, HttpResponse<String> response) {
    if (response.statusCode() != OK) {
      throw error(query, response);
    }
    JsonNode body = parseJson(response.body());
    if (!body.has("items") && !body.path("kind").asText().endsWith("List")) {
      throw KubernetesErrors.errorResponse(
          OK, "the body is not a list of " + query.resource(), query.resource(), query.namespace());
    }
    return body;
  }

  static MembershipException error(ResourceQuery query, HttpResponse<String> response) {
    return KubernetesErrors.errorResponse(
            response.statusCode(),
            parseJson(response.body()).path("message").asText(),
            query.resource(),
            query.namespace())
        .withRetryAfter(response);
  }

  static JsonNode parseJson(String body) {
    try {
      return MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      // The body is probably a proxy's error page, so only the status code is reported.
      return MAPPER.createObjectNode();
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
              // Only with HTTP/1.1 does a canceled request close its connection.
              .version(HttpClient.Version.HTTP_1_1)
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
