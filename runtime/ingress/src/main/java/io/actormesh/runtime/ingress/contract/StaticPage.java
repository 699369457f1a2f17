package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.ConditionalResponses;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.util.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A static page that the ingress itself serves. Its response is created on first use, and cached
 * until its inputs change.
 */
public final class StaticPage implements IngressRoute {

  private record Cached(List<?> inputs, HttpResponse response) {}

  private final ContentType type;
  private final Supplier<byte[]> content;
  private final Supplier<List<?>> inputs;
  private final List<HttpHeader> headers;

  /** Whether the page reveals nothing about the application, and needs no credentials. */
  private final boolean isPublic;

  private final RouteObserver observer;
  private volatile @Nullable Cached cached;
  private @Nullable HttpResponse redirectResponse;

  StaticPage(
      ContentType type,
      Supplier<byte[]> content,
      Supplier<List<?>> inputs,
      List<HttpHeader> headers,
      boolean isPublic,
      RouteObserver observer) {
    this.isPublic = isPublic;
    this.type = type;
    this.content = content;
    this.inputs = inputs;
    this.headers = List.copyOf(headers);
    this.observer = observer;
  }

  /**
   * Creates a page that redirects permanently to the given location, which is relative to the
   * requested path.
   */
  static StaticPage redirect(String location, RouteObserver observer) {
    StaticPage page =
        new StaticPage(
            ContentTypes.TEXT_HTML_UTF8, () -> new byte[0], List::of, List.of(), true, observer);
    page.redirectResponse =
        HttpResponse.create()
            .withStatus(StatusCodes.MOVED_PERMANENTLY)
            .addHeader(RawHeader.create("Location", location));
    return page;
  }

  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    GuardedRequest guarded = GuardedRequest.of(request);
    return isPublic ? rules.ofPublic(guarded) : rules.of(guarded);
  }

  @Override
  public CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
    exchange.routeObserver = observer;
    observer.begin();
    HttpResponse page = redirectResponse == null ? response() : redirectResponse;
    return context.respond(
        exchange,
        ConditionalResponses.apply(exchange, page, ConditionalResponses.Options.WITH_RANGES));
  }

  private HttpResponse response() {
    List<?> current = inputs.get();
    Cached last = cached;
    if (last == null || !last.inputs().equals(current)) {
      // Concurrent first requests may each create the response, which is harmless because the
      // results are equal.
      last = new Cached(current, createResponse());
      cached = last;
    }
    return last.response();
  }

  private HttpResponse createResponse() {
    byte[] bytes = content.get();
    List<HttpHeader> all = new ArrayList<>(headers);
    all.add(RawHeader.create("ETag", "\"" + digest(bytes) + "\""));
    // Clients may cache the page but must revalidate it, because it can change when the node is
    // upgraded.
    all.add(Responses.NO_CACHE);
    all.add(RawHeader.create("X-Content-Type-Options", "nosniff"));
    return HttpResponse.create()
        .withEntity(HttpEntities.create(type, ByteString.fromArrayUnsafe(bytes)))
        .withHeaders(all);
  }

  private static String digest(byte[] bytes) {
    return Sha256.hex(bytes).substring(0, 32);
  }
}
