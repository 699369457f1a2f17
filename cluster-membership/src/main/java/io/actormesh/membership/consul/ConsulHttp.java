package io.actormesh.membership.consul;

import io.actormesh.runtime.exchange.TimedExchange;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.secrets.ReloadingFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Sends HTTP requests with the ACL token to the Consul agent. Every request has a timeout. */
final class ConsulHttp {

  private static final int OK = 200;

  private final ConsulSettings settings;
  private final Executor executor;
  private final ReloadingHttpClient client;
  private final Optional<ReloadingFile<String>> tokenFile;

  ConsulHttp(ConsulSettings settings, Executor executor) {
    this.settings = settings;
    this.executor = executor;
    this.tokenFile =
        settings
            .tokenFile()
            .map(
                file ->
                    new ReloadingFile<>(
                        "actormesh.consul.token-file", file, CredentialFile::token));
    this.client =
        ReloadingHttpClient.of("actormesh.consul", settings.tls(), this::builder, executor);
  }

  private HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        // Consul's cleartext port does not support the HTTP/2 upgrade, so skip that attempt on each
        // new connection.
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(settings.timeout())
        .executor(executor);
  }

  /** Returns warnings about the TLS certificates and the token file. */
  List<String> warnings() {
    return Stream.concat(
            client.warnings().stream(), tokenFile.flatMap(ReloadingFile::warning).stream())
        .toList();
  }

  URI address() {
    return settings.address();
  }

  /**
   * Sends a request and returns the response, regardless of its status. Fails with {@link
   * ConsulException} if no response arrives.
   */
  CompletionStage<HttpResponse<String>> send(String method, String path, String body) {
    return send(method, path, body, settings.timeout());
  }

  private CompletionStage<HttpResponse<String>> send(
      String method, String path, String body, Duration timeout) {
    HttpRequest request;
    try {
      request = request(method, path, body, timeout);
    } catch (ConsulException e) {
      return CompletableFuture.failedFuture(e);
    }
    return TimedExchange.run(
        () -> client.get().sendAsync(request, BodyHandlers.ofString()),
        timeout.plus(settings.timeout()),
        executor,
        failure -> ConsulErrors.noResponse(settings.address(), failure));
  }

  /**
   * Sends a request and returns the response. Fails with {@link ConsulException} unless the status
   * is 200.
   */
  CompletionStage<HttpResponse<String>> sendExpectingOk(String method, String path, String body) {
    return sendExpectingOk(method, path, body, Duration.ZERO);
  }

  /** Sends a request that Consul may hold for the given time, in addition to the timeout. */
  CompletionStage<HttpResponse<String>> sendExpectingOk(
      String method, String path, String body, Duration wait) {
    return send(method, path, body, settings.timeout().plus(wait))
        .thenApply(
            response -> {
              if (response.statusCode() != OK) {
                throw ConsulErrors.errorResponse(
                        method + " " + path, response.statusCode(), response.body())
                    .withRetryAfter(response);
              }
              return response;
            });
  }

  private HttpRequest request(String method, String path, String body, Duration timeout) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(settings.address().resolve(path))
            .timeout(timeout)
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    token().ifPresent(token -> request.header("X-Consul-Token", token));
    return request.build();
  }

  /** Returns the current ACL token, reading the token file if one is configured. */
  Optional<String> token() {
    if (tokenFile.isEmpty()) {
      return settings.token();
    }
    try {
      // This blocking read is acceptable, because the file is small, local and usually in the page
      // cache.
      return Optional.of(tokenFile.get().read());
    } catch (CredentialFileException e) {
      throw ConsulErrors.unreadableToken(e);
    }
  }
}
