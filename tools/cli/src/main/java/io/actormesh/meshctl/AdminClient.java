package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/** A client for the admin API of a node. */
final class AdminClient {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The response timeout. It exceeds the 60 seconds that a policy change may wait for slow nodes.
   */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(70);

  /**
   * The JSON field that identifies a dry-run response. If a dry run finds an invalid policy, the
   * response has an error status, but the command treats it as a regular result.
   */
  private static final String DRY_RUN_FIELD = "problems";

  /** Reads decimals exactly, because stored events and states may contain amounts. */
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

  private final AdminConnection connection;
  private final HttpClient http;

  AdminClient(AdminConnection connection) {
    this.connection = connection;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    if (connection.nodes().stream().noneMatch(node -> node.getScheme().equals("https"))) {
      builder.sslContext(ServerTrust.trustNone()).sslParameters(new SSLParameters());
    } else {
      builder.sslContext(ServerTrust.of(connection));
    }
    this.http = builder.build();
  }

  /**
   * A successful response.
   *
   * @param status the HTTP status, such as 200, or 202 if a change has not been applied on all
   *     nodes yet
   */
  record Response(int status, JsonNode body) {}

  /**
   * Sends a request and returns the response.
   *
   * @throws CommandFailure if no node is reachable or the request is rejected
   */
  Response execute(AdminRequest request) {
    HttpResponse<InputStream> response = send(request);
    return accept(response, readBody(response));
  }

  private static Response accept(HttpResponse<InputStream> response, JsonNode body) {
    if (response.statusCode() >= 400 && !body.has(DRY_RUN_FIELD)) {
      throw AdminErrors.rejected(response.uri(), response.statusCode(), body);
    }
    return new Response(response.statusCode(), body);
  }

  /**
   * Sends a request with a streaming response, and returns a reader for its lines. The caller must
   * close the reader.
   */
  BufferedReader openStream(AdminRequest request) {
    HttpResponse<InputStream> response = send(request);
    if (response.statusCode() >= 400) {
      throw AdminErrors.rejected(response.uri(), response.statusCode(), readBody(response));
    }
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  /** Parses one line of a streaming response as JSON. */
  static JsonNode parseLine(String line) throws IOException {
    return JSON.readTree(line);
  }

  /**
   * Returns the verified certificate chain of the first node that responds, or none without TLS.
   */
  X509Certificate[] certificates() throws IOException {
    HttpResponse<InputStream> response = send(AdminRequest.get("nodes"));
    response.body().close();
    Optional<SSLSession> session = response.sslSession();
    Certificate[] chain =
        session.isEmpty() ? new Certificate[0] : session.get().getPeerCertificates();
    return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
  }

  private HttpResponse<InputStream> send(AdminRequest request) {
    List<String> unreachable = new ArrayList<>();
    Optional<URI> possiblyHttps = Optional.empty();
    for (URI node : connection.nodes()) {
      try {
        return sendTo(node, request);
      } catch (SSLException e) {
        throw AdminErrors.tlsFailure(node, e);
      } catch (ConnectException | HttpConnectTimeoutException e) {
        unreachable.add(node.getAuthority());
      } catch (IOException e) {
        // Do not resend a modifying request to another node, because it may have been applied.
        if (!request.method().equals("GET")) {
          throw AdminErrors.incompleteResponse(node, e);
        }
        unreachable.add(node.getAuthority());
        possiblyHttps = Optional.of(node).filter(each -> each.getScheme().equals("http"));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CommandFailure(ExitStatus.UNREACHABLE, "Interrupted.");
      }
    }
    throw AdminErrors.unreachable(unreachable, possiblyHttps);
  }

  private HttpResponse<InputStream> sendTo(URI node, AdminRequest request)
      throws IOException, InterruptedException {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(node.resolve("/mesh/v1/" + request.target()))
            .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()))
            .timeout(RESPONSE_TIMEOUT);
    request.headers().forEach(builder::setHeader);
    String token = connection.tokenFor(node);
    if (!token.isEmpty()) {
      builder.setHeader("Authorization", "Bearer " + token);
    }
    return http.send(builder.build(), HttpResponse.BodyHandlers.ofInputStream());
  }

  private static JsonNode readBody(HttpResponse<InputStream> response) {
    try (InputStream body = response.body()) {
      return JSON.readTree(body);
    } catch (IOException e) {
      throw AdminErrors.notAnAdminPort(response.uri());
    }
  }
}
