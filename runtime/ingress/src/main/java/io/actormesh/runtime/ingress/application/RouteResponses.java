package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.request.ConditionalResponses;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.FileBody;
import io.actormesh.runtime.ingress.stream.OpenEndedBody;
import io.actormesh.runtime.time.LogThrottle;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares the responses of the application's routes for the ingress's HTTP server, which trusts
 * the headers and the length of every response. Thread-safe.
 */
final class RouteResponses {

  private static final Logger LOG = LoggerFactory.getLogger(ApplicationRoutes.class);

  private static final Pattern HEADER_NAME = Pattern.compile("[-!#$%&'*+.^_`|~0-9A-Za-z]+");

  /** The headers that the server derives from the entity and the connection, or adds itself. */
  private static final Set<String> RESERVED_HEADERS =
      Set.of(
          "connection",
          "content-length",
          "content-type",
          "keep-alive",
          "proxy-connection",
          "traceparent",
          "tracestate",
          "transfer-encoding",
          "upgrade",
          "x-request-id");

  private final ActorSystem<?> system;
  private final IngressSettings settings;
  private final OpenStreams streams;
  private final Ticker ticker;
  private final LogThrottle droppedHeaderLog;

  /** Completes server-sent event streams during a drain, because they never end by themselves. */
  private final SharedKillSwitch drain = KillSwitches.shared("drain");

  RouteResponses(
      ActorSystem<?> system, IngressSettings settings, OpenStreams streams, Ticker ticker) {
    this.system = system;
    this.settings = settings;
    this.streams = streams;
    this.ticker = ticker;
    this.droppedHeaderLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    streams.onAbort(drain::shutdown);
  }

  /**
   * Returns the response to send.
   *
   * @throws IllegalArgumentException if the response cannot be sent
   * @throws io.actormesh.runtime.ingress.problem.InvalidRequestException if the response is
   *     streamed and the limit of open streams is reached
   */
  HttpResponse prepare(ApplicationExchange request, HttpResponse response) {
    RequestExchange exchange = request.exchange;
    if (response.status().intValue() < 200) {
      throw new IllegalArgumentException(
          "status: " + response.status().intValue() + " (expected: a final status, >= 200)");
    }
    requireNoControlCharacters("The reason phrase", response.status().reason());
    requireNoControlCharacters("The content type", response.entity().getContentType().toString());
    HttpResponse checked =
        ConditionalResponses.apply(
            exchange,
            response.withHeaders(headers(response)),
            ConditionalResponses.Options.WITH_RANGES);
    if (ConditionalResponses.dropsBody(response, checked)) {
      discard(response);
    }
    ResponseEntity entity = checked.entity();
    if (entity instanceof HttpEntity.Strict strict) {
      exchange.recordBytes(strict.getData().size());
      return checked;
    }
    if (entity.isKnownEmpty()) {
      return checked.withEntity(HttpEntities.EMPTY);
    }
    if (exchange.request.method().equals(HttpMethods.HEAD)) {
      discard(response);
      return checked;
    }
    ByteString shortFile =
        FileBody.of(checked)
            .flatMap(file -> file.readShort(0, entity.getContentLengthOption().orElseThrow()))
            .orElse(null);
    if (shortFile != null) {
      exchange.recordBytes(shortFile.size());
      return checked.withEntity(entity.getContentType(), shortFile);
    }
    return checked.withEntity(download(request, checked));
  }

  private List<HttpHeader> headers(HttpResponse response) {
    boolean cors = !settings.security().cors().origins().isEmpty();
    List<HttpHeader> headers = new ArrayList<>();
    for (HttpHeader header : response.getHeaders()) {
      if (!HEADER_NAME.matcher(header.name()).matches()) {
        throw new IllegalArgumentException("A response header name is not a valid HTTP token");
      }
      if (isReserved(header, cors)) {
        logDropped(header);
      } else if (header.renderInResponses()) {
        requireNoControlCharacters("The response header " + header.name(), header.value());
        headers.add(header);
      }
    }
    return headers;
  }

  /** Returns whether the ingress sets a header itself. */
  static boolean isReserved(HttpHeader header, boolean cors) {
    String name = header.lowercaseName();
    return RESERVED_HEADERS.contains(name) || (cors && name.startsWith("access-control-"));
  }

  private void logDropped(HttpHeader header) {
    if (droppedHeaderLog.isDue(ticker.nowNanos())) {
      LOG.warn(
          "Ignoring the response header {} of the application's route, because the ingress sets this"
              + " header itself. Remove the header, and set the type and the length through the entity",
          header.name());
    }
  }

  private static void requireNoControlCharacters(String subject, String text) {
    if (text.chars().anyMatch(c -> (c < ' ' && c != '\t') || c == 127)) {
      throw new IllegalArgumentException(subject + " must not contain control characters");
    }
  }

  private ResponseEntity download(ApplicationExchange request, HttpResponse response) {
    ResponseEntity entity = response.entity();
    OptionalLong length = entity.getContentLengthOption();
    // The server materializes the entity on an event loop. Materializing the route's source can run
    // application code, so it is deferred to the stream's own thread.
    Source<ByteString, NotUsed> data =
        Source.lazySource(entity::getDataBytes)
            .mapMaterializedValue(value -> NotUsed.getInstance());
    if (entity.getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM)) {
      data = data.via(drain.flow());
    } else {
      data = data.via(streams.download(request.exchange.request));
    }
    Runnable discardLater = () -> system.executionContext().execute(() -> discard(response));

    Download download = Download.open(request, streams, length, settings, ticker, discardLater);
    OpenEndedBody openEnded =
        length.isPresent()
            ? null
            : OpenEndedBody.of(
                entity.getContentType().toString(), name -> response.getHeader(name).isPresent());
    if (openEnded != null) {
      data =
          data.via(
              new GuardedBody(
                  request.exchange,
                  streams.guard(),
                  openEnded,
                  settings.stream().retry(),
                  download::onAborted));
    }
    data = data.via(download);
    return length.isPresent()
        ? HttpEntities.create(entity.getContentType(), length.getAsLong(), data)
        : HttpEntities.createChunked(entity.getContentType(), data);
  }

  /** Cancels the stream of a response body that is not sent, so that it releases its resources. */
  void discard(HttpResponse response) {
    if (!response.entity().isStrict()) {
      try {
        response.entity().getDataBytes().runWith(Sink.cancelled(), system);
      } catch (RuntimeException failure) {
        LOG.debug("Failed to cancel the body of an unsent response", failure);
      }
    }
  }
}
