package io.actormesh.runtime.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.runtime.tap.LiveCallFeed;
import io.actormesh.runtime.tap.TapBatch;
import io.actormesh.runtime.tap.TapFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Streams live calls as NDJSON or server-sent events. */
final class TapRoute {

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String NDJSON = "application/x-ndjson";
  private static final String EVENT_STREAM = "text/event-stream";

  /**
   * The keep-alive interval. Keep-alives prevent proxies from closing an idle connection and detect
   * clients that have disconnected.
   */
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);

  private final LiveCallFeed calls;

  TapRoute(LiveCallFeed calls) {
    this.calls = calls;
  }

  List<AdminRoute> routes() {
    return List.of(
        AdminRoute.redactedView(
            "/mesh/v1/tap", (request, name) -> CompletableFuture.completedStage(handle(request))));
  }

  HttpResponse handle(HttpRequest request) {
    Query query = request.getUri().query();
    TapFilter filter =
        new TapFilter(
            query.get("service").orElse(""),
            query.get("operation").orElse(""),
            query.get("caller").orElse(""),
            query.get("outcome").orElse(""),
            query.get("bodies").filter("true"::equals).isPresent());
    boolean useEventStream =
        request
            .getHeader("Accept")
            .map(HttpHeader::value)
            .filter(accepted -> accepted.contains("text/event-stream"))
            .isPresent();
    String prefix = useEventStream ? "data: " : "";
    String suffix = useEventStream ? "\n\n" : "\n";
    ByteString keepAlive = ByteString.fromString(useEventStream ? ":\n\n" : "\n");
    Source<ByteString, NotUsed> lines =
        calls
            .subscribe(filter, query.get("node").orElse(""))
            .mapConcat(
                batch ->
                    lines(batch, AdminGuard.seesData(request))
                        .map(line -> prefix + line + suffix)
                        .toList())
            .map(ByteString::fromString)
            .keepAlive(KEEP_ALIVE_INTERVAL, () -> keepAlive);
    // The stream starts with a keep-alive to show the client that the tap is active.
    return HttpResponse.create()
        .withEntity(
            HttpEntities.createChunked(
                ContentTypes.parse(useEventStream ? EVENT_STREAM : NDJSON),
                Source.single(keepAlive).concat(lines)));
  }

  private static Stream<String> lines(TapBatch batch, boolean withData) {
    Stream<Object> dropped =
        batch.dropped() == 0
            ? Stream.of()
            : Stream.of(Map.of("node", batch.node(), "dropped", batch.dropped()));
    return Stream.concat(
            batch.calls().stream().map(call -> withData ? call : call.withoutData()), dropped)
        .map(TapRoute::json);
  }

  private static String json(Object line) {
    try {
      return JSON.writeValueAsString(line);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
