package io.actormesh.client;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.time.Timers;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * A client that calls the exposed services of a mesh over HTTP, without joining the cluster. It is
 * thread-safe and should be reused. It has only daemon threads, and does not need to be closed.
 *
 * <p>At most 256 calls are in flight, not counting streams that have started. Further calls wait in
 * order, and their deadlines include the wait.
 */
public final class MeshClient {

  private final Transport transport;
  private final Map<String, String> headers;

  private MeshClient(Transport transport, Map<String, String> headers) {
    this.transport = transport;
    this.headers = headers;
  }

  /**
   * Returns a builder for a client of the given ingresses. Calls go to the first URL, and a URL
   * that fails moves to the end of the list.
   *
   * @param ingresses HTTP or HTTPS URLs of the same mesh, each with an optional path prefix
   */
  public static Builder builder(URI... ingresses) {
    return new Builder(List.of(ingresses));
  }

  /** Returns a client for a service. It is cheap to create. */
  public <C> HttpServiceClient<C> client(ServiceContract<C> contract) {
    return new HttpServiceClient<>(transport, requireNonNull(contract), headers, null, null, null);
  }

  /**
   * Returns a client for a workflow that the nodes expose. Reuse it, because it builds its own
   * codecs.
   *
   * @param conversions the conversions that the workflow declares with {@code converting}
   */
  public <S> HttpWorkflowClient<S> workflow(
      String name, Class<S> stateType, TypeConversion... conversions) {
    return new HttpWorkflowClient<>(
        WorkflowCalls.of(
            transport, headers, requireNonNull(name, "name"), stateType, List.of(conversions)),
        stateType);
  }

  /**
   * Returns the elements of a streamed reply as a blocking stream, which needs no actor system. The
   * stream throws a {@link MeshFailure} if the reply fails, is cut off, or is silent for longer
   * than one minute and the deadline. It is not resumed. Close it to cancel the rest of the reply.
   *
   * @param reply an unmodified reply of an {@link HttpServiceClient}, which can be read only once
   */
  public static <T> Stream<T> toStream(Source<T, NotUsed> reply) {
    return ReplyStream.toStream(reply);
  }

  /** A builder of a {@link MeshClient}. */
  public static final class Builder {
    private final List<URI> urls;
    private Map<String, String> headers = Map.of();
    private @Nullable Supplier<String> tokens;
    private @Nullable HttpClient http;

    private Builder(List<URI> urls) {
      if (urls.isEmpty()) {
        throw new IllegalArgumentException("No ingress URL (expected: one or more URLs)");
      }
      urls.forEach(Builder::check);
      this.urls = urls;
    }

    private static void check(URI url) {
      String text = url.toString();
      if (url.getHost() == null
          || url.getPort() > 0xffff
          || !text.matches("(?i)https?://[^@/?#]+(/[^?#]*)?")) {
        // The user information, the query and the fragment may contain credentials.
        throw new IllegalArgumentException(
            "Invalid ingress URL: "
                + text.replaceFirst("^(\\w+://)?.*@", "$1***@").replaceFirst("([?#]).*", "$1***")
                + " (expected: a URL such as https://host:8080, without a user, a query or a fragment)");
      }
    }

    /**
     * Sets the source of the bearer token. The supplier is called before each attempt, concurrently
     * and on threads of the client, so it should cache its token. It may block. If it throws an
     * exception, it is called again with a backoff until the deadline, and the call then fails with
     * {@code MESH-UNAUTHENTICATED} and that cause. If the ingress reports that a token has expired,
     * the supplier is called again and the call is repeated once.
     */
    @CanIgnoreReturnValue
    public Builder token(Supplier<String> supplier) {
      tokens = requireNonNull(supplier);
      return this;
    }

    /**
     * Adds a header, such as {@code X-API-Key}, to all calls; see {@link
     * HttpServiceClient#withHeader}.
     */
    @CanIgnoreReturnValue
    public Builder header(String name, String value) {
      headers = RequestHeaders.with(headers, name, value);
      return this;
    }

    /**
     * Sets the HTTP client, for example to configure TLS or a proxy. Set a proxy's password with
     * {@code header("Proxy-Authorization", value)}.
     *
     * <p>For {@code https} URLs, also start the JVM with {@code
     * -Djdk.http.auth.tunneling.disabledSchemes=}, or the JDK omits Basic credentials. A proxy's
     * 407 fails the call with {@code MESH-UNAUTHENTICATED} as not started. With an {@code
     * Authenticator}, the JDK may omit the token.
     *
     * @throws IllegalArgumentException if it follows redirects, which could reveal credentials, or
     *     has an {@link java.net.Authenticator}
     */
    @CanIgnoreReturnValue
    public Builder httpClient(HttpClient client) {
      if (client.followRedirects() != HttpClient.Redirect.NEVER) {
        throw new IllegalArgumentException(
            "followRedirects: "
                + client.followRedirects()
                + " (expected: NEVER, because a redirect could send the credentials to another server)");
      }
      // Such a client omits Authorization before JDK 24 (JDK-8326949). On every JDK, it consumes
      // 401
      // and 407 responses and repeats the request, so the outcome of a call would be unknown.
      if (client.authenticator().isPresent()) {
        throw new IllegalArgumentException(
            "The httpClient has an Authenticator (expected: none, because the JDK may then omit the Authorization header and repeat requests). Remove it, and use token or header for the ingress's credentials. "
                + Replies.PROXY_ADVICE);
      }
      http = client;
      return this;
    }

    /**
     * Creates the client, which connects on its first call.
     *
     * @throws IllegalStateException if both a token and an {@code Authorization} header are set
     */
    public MeshClient build() {
      return build(Timers.system());
    }

    MeshClient build(Timers timers) {
      if (tokens != null && headers.containsKey(RequestHeaders.AUTHORIZATION)) {
        throw new IllegalStateException(
            "Both token and the header Authorization are set (expected: one of them, because the token is sent in that header). Remove one, or use Proxy-Authorization for a proxy.");
      }
      return new MeshClient(new Transport(urls, http, tokens, timers), headers);
    }
  }
}
