package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.exchange.TimedExchange;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.secrets.ReloadingFile;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads, watches and writes resources through the Kubernetes API, using the pod's service account.
 * This class is thread-safe.
 */
final class KubernetesApi {

  private static final int OK = 200;

  /** The maximum number of resources per response. A pod takes about 33 KB while it is parsed. */
  private static final int PAGE_SIZE = 200;

  /** A field selector that omits evicted and completed pods, of which there can be thousands. */
  private static final String UNFINISHED = "status.phase!=Failed,status.phase!=Succeeded";

  private static final String JSON = "application/json";
  private static final String METADATA =
      JSON + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, " + JSON;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** The resources of all pages, and the resource version from which a watch continues. */
  record ResourceList<T>(List<T> items, String version) {}

  private final KubernetesSettings settings;
  private final ReloadingFile<String> token;
  private final Executor executor;
  private volatile @Nullable HttpClient client;

  KubernetesApi(KubernetesSettings settings, Executor executor) {
    this.settings = settings;
    this.token =
        new ReloadingFile<>("the service account token", settings.token(), CredentialFile::token);
    this.executor = executor;
  }

  /**
   * Returns the pods that match the label selector and have not finished. The future fails with
   * {@link MembershipException} if the API does not respond or rejects the request.
   *
   * @throws MembershipException if the API address or the service account files are missing
   */
  CompletableFuture<List<Pod>> pods(String namespace, String selector, Duration timeout) {
    ResourceQuery query =
        ResourceQuery.pods(namespace)
            .with("labelSelector", selector)
            .with("fieldSelector", UNFINISHED);
    return list(query, Pod::of, timeout).thenApply(ResourceList::items);
  }

  /**
   * Lists the resources that match a query, one page at a time. Fails in the same way as {@link
   * #pods}.
   *
   * @param reader extracts the part of a resource that is kept
   * @param timeout the timeout of each page
   */
  <T> CompletableFuture<ResourceList<T>> list(
      ResourceQuery query, Function<JsonNode, T> reader, Duration timeout) {
    ResourceQuery paged = query.with("limit", Integer.toString(PAGE_SIZE));
    return readPages(paged, "", reader, new ArrayList<>(), timeout);
  }

  private <T> CompletableFuture<ResourceList<T>> readPages(
      ResourceQuery query,
      String token,
      Function<JsonNode, T> reader,
      List<T> items,
      Duration timeout) {
    ResourceQuery request = token.isEmpty() ? query : query.with("continue", token);
    return send(request, JSON, BodyHandlers.ofString(), timeout)
        .thenCompose(
            response -> {
              JsonNode page = read(query, response);
              page.path("items").forEach(item -> items.add(reader.apply(item)));
              String next = page.at("/metadata/continue").asText("");
              return next.isEmpty()
                  ? CompletableFuture.completedFuture(
                      new ResourceList<>(items, page.at("/metadata/resourceVersion").asText("")))
                  : readPages(query, next, reader, items, timeout);
            });
  }

  /**
   * Returns the metadata of a pod, or a missing node if it does not exist. The request is a list,
   * so that it needs no {@code get} permission. The server still reads only this pod.
   */
  CompletableFuture<JsonNode> podMetadata(String namespace, String name, Duration timeout) {
    ResourceQuery query =
        ResourceQuery.pods(namespace).with("fieldSelector", "metadata.name=" + name);
    return send(query, METADATA, BodyHandlers.ofString(), timeout)
        .thenApply(response -> read(query, response).path("items").path(0));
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

  /** Sends a request for one resource, and returns the response whatever its status is. */
  CompletableFuture<HttpResponse<String>> request(
      String method, ResourceQuery query, @Nullable JsonNode resource, Duration timeout) {
    HttpRequest.Builder builder =
        resource == null
            ? HttpRequest.newBuilder().method(method, BodyPublishers.noBody())
            : HttpRequest.newBuilder()
                .method(method, BodyPublishers.ofString(resource.toString()))
                .header("Content-Type", JSON);
    return send(builder, query, JSON, BodyHandlers.ofString(), timeout);
  }

  private CompletableFuture<HttpResponse<String>> send(
      ResourceQuery query, String accept, BodyHandler<String> body, Duration timeout) {
    return send(HttpRequest.newBuilder(), query, accept, body, timeout);
  }

  private CompletableFuture<HttpResponse<String>> send(
      HttpRequest.Builder builder,
      ResourceQuery query,
      String accept,
      BodyHandler<String> body,
      Duration timeout) {
    URI api = settings.address();
    HttpRequest request =
        builder
            .uri(api.resolve(query.target()))
            .header("Authorization", "Bearer " + token())
            .header("Accept", accept)
            .timeout(timeout)
            .build();
    return TimedExchange.run(
        () -> client().sendAsync(request, body),
        timeout,
        executor,
        failure -> {
          // The client's other connections probably lead to the same lost server.
          client = null;
          return KubernetesErrors.noResponse(api, failure);
        });
  }

  /** Returns the namespace in which pods are listed. */
  String namespace() {
    return settings.namespace().orElseGet(this::ownNamespace);
  }

  /** Returns a reference to the pod's service account, if its token names one. */
  Optional<Pod.Owner> serviceAccount() {
    return ServiceAccountToken.account(token(), namespace());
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
      return token.read();
    } catch (CredentialFileException e) {
      throw KubernetesErrors.unreadableFile("token", settings.token(), e.problem());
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
