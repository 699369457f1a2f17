package io.actormesh.membership.consul;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A client for the Consul agent's HTTP API. Every stage completes on the given executor within
 * twice the request timeout, and failures are reported as {@link ConsulException}. This class is
 * thread-safe.
 */
public final class ConsulClient {

  private static final int OK = 200;

  /**
   * The maximum time that a Consul server may have been without a leader before its responses are
   * rejected as stale.
   */
  private static final long MAX_STALENESS_MILLIS = 10_000;

  private final ConsulSettings settings;
  private final ConsulHttp http;

  /**
   * Creates a client.
   *
   * @throws io.actormesh.membership.MembershipException if a configured certificate or key file
   *     cannot be loaded
   */
  public ConsulClient(ConsulSettings settings, Executor executor) {
    this.settings = settings;
    this.http = new ConsulHttp(settings, executor);
  }

  /** Returns warnings about the TLS certificates and the token file, one sentence each. */
  public List<String> warnings() {
    return http.warnings();
  }

  URI address() {
    return http.address();
  }

  /** Returns the current ACL token. */
  Optional<String> token() {
    return http.token();
  }

  /** Registers the entry with the agent, replacing any entry with the same ID. */
  CompletionStage<Void> register(ConsulEntry entry, CheckState state) {
    String body = ConsulJson.registration(entry, state, settings);
    return put("/v1/agent/service/register?replace-existing-checks=true", body);
  }

  /**
   * Updates the entry's TTL check. Fails with {@link ConsulException.Kind#NOT_FOUND} if the agent
   * no longer has the entry.
   */
  CompletionStage<Void> update(ConsulEntry entry, CheckState state) {
    return put("/v1/agent/check/update/" + urlEncode(entry.checkId()), ConsulJson.update(state));
  }

  /**
   * Puts the entry into maintenance mode, which takes it out of rotation regardless of its check
   * status.
   */
  CompletionStage<Void> enableMaintenance(ConsulEntry entry, String reason) {
    String path = "/v1/agent/service/maintenance/" + urlEncode(entry.id());
    return put(path + "?enable=true&reason=" + urlEncode(reason), "");
  }

  CompletionStage<Void> deregister(ConsulEntry entry) {
    return put("/v1/agent/service/deregister/" + urlEncode(entry.id()), "");
  }

  /**
   * Returns the instances of a service whose health checks pass. An empty list means that no such
   * instance exists. If the token is not allowed to read the instances, the stage fails with {@link
   * ConsulException.Kind#FORBIDDEN}.
   */
  public CompletionStage<List<ConsulEntry>> passingInstances(String service) {
    return queryHealth(service, "passing=true&", Duration.ZERO)
        .thenCompose(response -> parseOrCheckAcl(service, response))
        .thenApply(instances -> instances.stream().map(ConsulInstance::entry).toList());
  }

  /**
   * Queries the instances of a service and their checks.
   *
   * @param parameters query parameters, each followed by an ampersand
   * @param wait the time for which Consul may hold the request
   */
  CompletionStage<HttpResponse<String>> queryHealth(
      String service, String parameters, Duration wait) {
    String datacenter = settings.datacenter().map(dc -> "&dc=" + urlEncode(dc)).orElse("");
    // Stale mode lets any server respond, so lookups keep working during a leader election.
    String path =
        "/v1/health/service/" + urlEncode(service) + "?" + parameters + "stale=" + datacenter;
    return http.sendExpectingOk("GET", path, "", wait).thenApply(ConsulClient::requireFresh);
  }

  CompletionStage<List<ConsulInstance>> parseOrCheckAcl(
      String service, HttpResponse<String> response) {
    List<ConsulInstance> entries = ConsulJson.instances(response.body());
    if (!entries.isEmpty()) {
      return CompletableFuture.completedFuture(entries);
    }
    if (header(response, "X-Consul-Results-Filtered-By-ACLs").equals("true")) {
      return CompletableFuture.failedFuture(filteredByAcl(service, "read permission"));
    }
    // Older Consul versions filter results by ACL without reporting it in a response header, so
    // check the token's permissions explicitly.
    return http.send("POST", "/v1/internal/acl/authorize", ConsulJson.authorizationRequest(service))
        .thenApply(authorization -> emptyIfAuthorized(service, authorization));
  }

  private static List<ConsulInstance> emptyIfAuthorized(
      String service, HttpResponse<String> authorization) {
    // If ACLs are disabled or the permission check is unavailable, treat the empty result as
    // genuine.
    List<String> denied =
        authorization.statusCode() == OK
            ? ConsulJson.deniedPermissions(authorization.body())
            : List.of();
    if (!denied.isEmpty()) {
      throw filteredByAcl(service, String.join(" and ", denied));
    }
    return List.of();
  }

  private static ConsulException filteredByAcl(String service, String missingPermissions) {
    return ConsulErrors.forbidden(
        "Consul returned no instances of '"
            + service
            + "' because the ACL token lacks "
            + missingPermissions);
  }

  private static HttpResponse<String> requireFresh(HttpResponse<String> response) {
    String lastContact = header(response, "X-Consul-LastContact");
    if (header(response, "X-Consul-KnownLeader").equals("false")
        && lastContact.matches("\\d{1,18}")
        && Long.parseLong(lastContact) > MAX_STALENESS_MILLIS) {
      throw ConsulErrors.errorResponse(
          "The service lookup",
          500,
          "the Consul server has had no leader for " + lastContact + " ms");
    }
    return response;
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  private CompletionStage<Void> put(String path, String body) {
    return http.sendExpectingOk("PUT", path, body).thenApply(response -> null);
  }

  private static String urlEncode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
