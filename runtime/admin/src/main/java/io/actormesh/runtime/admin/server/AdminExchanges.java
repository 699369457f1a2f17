package io.actormesh.runtime.admin.server;

import io.actormesh.runtime.stream.HttpThreads;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.jspecify.annotations.Nullable;

/** Converts between Netty's messages and Pekko HTTP's model, on the admin dispatcher. */
public final class AdminExchanges {

  private final ActorSystem<?> system;
  private final Executor executor;
  private final BiFunction<HttpRequest, RequestBody, CompletionStage<HttpResponse>> handler;
  private @Nullable Materializer materializer;

  /** Creates an instance whose handler receives a HEAD request as GET. */
  public AdminExchanges(
      ActorSystem<?> system,
      BiFunction<HttpRequest, RequestBody, CompletionStage<HttpResponse>> handler) {
    this.system = system;
    this.executor = HttpThreads.ADMIN.executor(system);
    this.handler = handler;
  }

  /** Answers a request. The stage completes when the response has been written. */
  CompletionStage<?> answer(
      Channel channel,
      io.netty.handler.codec.http.HttpRequest head,
      byte[] body,
      RequestBody result) {
    return CompletableFuture.completedFuture(head)
        .thenComposeAsync(any -> handle(channel, head, body, result), executor)
        .thenCompose(response -> write(channel, head, response, isLast(head, result)));
  }

  /** Returns whether the connection closes after the response to a request. */
  static boolean isLast(io.netty.handler.codec.http.HttpRequest head, RequestBody result) {
    return result != RequestBody.COMPLETE
        || !head.protocolVersion().isKeepAliveDefault()
        || !HttpUtil.isKeepAlive(head);
  }

  private CompletionStage<HttpResponse> handle(
      Channel channel,
      io.netty.handler.codec.http.HttpRequest head,
      byte[] body,
      RequestBody result) {
    if (head.decoderResult().isFailure()) {
      return reject(400, "The request is malformed, or its line or headers are too long.");
    }
    int hosts = head.headers().getAll(HttpHeaderNames.HOST).size();
    if (hosts > 1 || (hosts == 0 && head.protocolVersion().equals(HttpVersion.HTTP_1_1))) {
      return reject(400, "The request needs exactly one Host header.");
    }
    var method = HttpMethods.lookup(isHead(head) ? "GET" : head.method().name());
    if (method.isEmpty()) {
      return reject(501, "Unsupported HTTP method.");
    }
    // Without the authority, a path that starts with two slashes would be parsed as a host.
    String target = head.uri().startsWith("/") ? "http://localhost" + head.uri() : head.uri();
    Uri uri;
    try {
      // Browsers leave the characters [ ] | { } unescaped in query strings.
      uri = Uri.create(target.equals("*") ? "/" : target, Uri.RELAXED);
    } catch (IllegalUriException e) {
      return reject(400, "Invalid request target.");
    }
    List<HttpHeader> headers = new ArrayList<>();
    head.headers().forEach(each -> headers.add(RawHeader.create(each.getKey(), each.getValue())));
    var client = RemoteAddress.create((InetSocketAddress) channel.remoteAddress());
    return handler.apply(
        HttpRequest.create()
            .withMethod(method.get())
            .withUri(uri)
            .withHeaders(headers)
            .withEntity(contentType(head.headers().get(HttpHeaderNames.CONTENT_TYPE)), body)
            .addAttribute(AttributeKeys.remoteAddress, client),
        result);
  }

  private static boolean isHead(io.netty.handler.codec.http.HttpRequest head) {
    return head.method().equals(HttpMethod.HEAD);
  }

  private static ContentType contentType(@Nullable String header) {
    try {
      return header == null ? ContentTypes.APPLICATION_OCTET_STREAM : ContentTypes.parse(header);
    } catch (IllegalArgumentException e) {
      return ContentTypes.APPLICATION_OCTET_STREAM;
    }
  }

  private static CompletionStage<HttpResponse> reject(int status, String problem) {
    return CompletableFuture.completedStage(
        HttpResponse.create().withStatus(status).withEntity(problem));
  }

  private CompletionStage<?> write(
      Channel channel,
      io.netty.handler.codec.http.HttpRequest request,
      HttpResponse response,
      boolean last) {
    var status = HttpResponseStatus.valueOf(response.status().intValue());
    var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
    response.getHeaders().forEach(each -> head.headers().add(each.name(), each.value()));
    if (!response.entity().isKnownEmpty()) {
      head.headers().set("Content-Type", response.entity().getContentType().toString());
    }
    if (last) {
      head.headers().set("Connection", "close");
    }
    if (response.entity() instanceof HttpEntity.Strict strict) {
      if (response.status().allowsEntity()) {
        head.headers().set("Content-Length", strict.getData().size());
      }
      var content = Unpooled.wrappedBuffer(strict.getData().toArrayUnsafe());
      var trailers = LastHttpContent.EMPTY_LAST_CONTENT.trailingHeaders();
      return send(
          channel,
          new DefaultFullHttpResponse(
              head.protocolVersion(), status, content, head.headers(), trailers));
    }
    HttpUtil.setTransferEncodingChunked(head, request.protocolVersion().isKeepAliveDefault());
    CompletionStage<?> started = send(channel, head);
    return (isHead(request) ? started : stream(channel, response.entity()))
        .thenCompose(done -> send(channel, LastHttpContent.EMPTY_LAST_CONTENT));
  }

  /** Writes a streamed body until it ends, or until the client closes the connection. */
  private CompletionStage<?> stream(Channel channel, HttpEntity entity) {
    SharedKillSwitch disconnected = KillSwitches.shared("disconnected");
    channel.closeFuture().addListener(closed -> disconnected.shutdown());
    channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
    return entity
        .getDataBytes()
        .via(disconnected.flow())
        .map(bytes -> new DefaultHttpContent(Unpooled.wrappedBuffer(bytes.toArrayUnsafe())))
        .runWith(Sink.foreachAsync(1, chunk -> send(channel, chunk)), materializer());
  }

  private synchronized Materializer materializer() {
    if (materializer == null) {
      materializer = HttpThreads.ADMIN.materializer(system);
    }
    return materializer;
  }

  private static CompletionStage<Void> send(Channel channel, Object message) {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    channel
        .writeAndFlush(message)
        .addListener(
            done -> {
              if (done.isSuccess()) {
                sent.complete(null);
              } else {
                sent.completeExceptionally(done.cause());
              }
            });
    return sent;
  }
}
