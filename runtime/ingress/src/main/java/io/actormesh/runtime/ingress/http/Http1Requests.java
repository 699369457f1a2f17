package io.actormesh.runtime.ingress.http;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.link.AgentHandlers;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of an HTTP/1.1 connection and dispatches them one at a time. Pipelined
 * requests are queued until the previous response has been written.
 */
final class Http1Requests extends ChannelInboundHandlerAdapter {

  private enum State {
    /** Waiting for the request line and headers of the next request. */
    HEAD,
    /** Waiting for the rest of the request body. */
    BODY,
    /** The request has been read completely, and its response is pending. */
    RESPONSE,
    /** The connection is closing, and all further input is discarded. */
    CLOSING
  }

  /**
   * The high-water mark for pipelined requests: auto-read is disabled when more than this many
   * Netty messages are queued.
   */
  private static final int MAX_QUEUED_MESSAGES = 400;

  /**
   * How long a closing connection waits for the rest of a partially received request, which
   * normally follows immediately.
   */
  private static final long PARTIAL_REQUEST_TIMEOUT_MILLIS = 1000;

  /** How long a client that has only half-closed its connection can wait for a proxied response. */
  private static final long HALF_CLOSE_GRACE_MILLIS = 1000;

  /** The URI that Netty's decoder substitutes for a request line that it cannot parse. */
  private static final String UNPARSABLE_URI = "/bad-request";

  /**
   * The high-water mark for pipelined requests: auto-read is disabled when the queued messages
   * exceed this many bytes.
   */
  private static final int MAX_QUEUED_BYTES = 128 * 1024;

  /**
   * The heap overhead in bytes of each queued message (request headers or body chunk), in addition
   * to its content.
   */
  private static final long MESSAGE_OVERHEAD = 256;

  /**
   * The header size above which the decoder is replaced, because Netty's decoder retains a buffer
   * as large as the longest line that it has seen.
   */
  private static final int LARGE_HEAD_BYTES = 4096;

  /**
   * The number of copies of the headers in memory: in the decoder, in Netty's request and in
   * Pekko's request.
   */
  private static final int HEAD_COPIES = 3;

  private final BufferClaim queuedMemory;
  private final BufferClaim largeHead;
  private @Nullable AutoReadInput input;
  private final HttpConnection connection;
  private final RequestReader reader;
  private final Deque<Object> queued = new ArrayDeque<>(2);
  private @Nullable ChannelHandlerContext ctx;
  private State state = State.HEAD;

  /** The request that is being read, or null once it has been dispatched. */
  private @Nullable HttpRequest head;

  private List<Map.Entry<String, String>> trailers = List.of();
  private @Nullable BodyReader body;
  private @Nullable ResponseWriter writer;

  /** Whether the connection closes after the current request. */
  private boolean closing;

  /** Whether the client has half-closed the connection. */
  private boolean inputShutdown;

  private boolean upgradeOffered;

  /** Whether {@link #processQueued} is running. */
  private boolean processingQueued;

  Http1Requests(HttpConnection connection, InetSocketAddress client) {
    this.connection = connection;
    this.queuedMemory = connection.newClaim();
    this.largeHead = connection.newClaim();
    this.reader = new RequestReader(connection.context().secure(), client);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    ctx = context;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (state == State.CLOSING) {
      ReferenceCountUtil.release(message);
    } else if (state == State.RESPONSE) {
      queued.add(message);
      queuedMemory.add(size(message));
      if (queuedMemory.isEvicted()) {
        // After a client has closed its socket, Netty reads all remaining input despite auto-read.
        discardInput();
      } else if (queued.size() > MAX_QUEUED_MESSAGES || queuedMemory.size() > MAX_QUEUED_BYTES) {
        var unused = context.channel().config().setAutoRead(false);
      }
    } else {
      process(message);
    }
  }

  private static long size(Object message) {
    if (message instanceof HttpRequest request) {
      return MESSAGE_OVERHEAD + (long) HEAD_COPIES * headBytes(request);
    }
    return MESSAGE_OVERHEAD
        + (message instanceof HttpContent part ? part.content().readableBytes() : 0);
  }

  private static int headBytes(HttpRequest request) {
    return request.decoderResult() instanceof HttpMessageDecoderResult result
        ? result.totalSize()
        : 0;
  }

  private void countHead(int bytes) {
    if (bytes > LARGE_HEAD_BYTES) {
      largeHead.resize(Math.max(largeHead.size(), (long) HEAD_COPIES * bytes));
    }
  }

  /**
   * Replaces the decoder in order to free the buffer that it allocated for large headers. Does
   * nothing while a request is being decoded.
   */
  private void replaceDecoder() {
    FramingGuard framing = context().pipeline().get(FramingGuard.class);
    if (state == State.HEAD && framing != null && !framing.hasPartialHead()) {
      context().pipeline().replace(HttpRequestDecoder.class, null, connection.newRequestDecoder());
      AgentHandlers.removeFrom(context().pipeline());
      largeHead.resize(0);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    dispatchOrWait();
    context.fireChannelReadComplete();
  }

  /**
   * Dispatches the current request with the part of its body that has arrived, unless the rest is
   * likely to follow immediately. The body of a request that is dispatched earlier is streamed.
   */
  private void dispatchOrWait() {
    if (head == null || body == null || state == State.CLOSING) {
      return;
    }
    long length = HttpUtil.is100ContinueExpected(head) ? -1 : HttpUtil.getContentLength(head, -1L);
    if (!body.awaitsRest(length, connection.client().buffers(), this::dispatch)) {
      dispatch();
    }
  }

  private void process(Object message) {
    try {
      if (message instanceof FramingError error) {
        reject(error);
      } else if (((HttpObject) message).decoderResult().isFailure()) {
        onDecodeFailure(message, ((HttpObject) message).decoderResult().cause());
      } else {
        if (message instanceof HttpRequest request) {
          startRequest(request);
        }
        if (message instanceof HttpContent content && body != null) {
          addContent(content, body);
        }
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void startRequest(HttpRequest request) {
    state = State.BODY;
    head = request;
    boolean expectsContinue = HttpUtil.is100ContinueExpected(request);
    countHead(headBytes(request));
    input =
        new AutoReadInput(context().channel(), connection.client().buffers()) {
          @Override
          public void onFirstDemand() {
            if (expectsContinue && writer != null && !writer.isStarted()) {
              Http1Response.sendContinue(context());
            }
          }
        };
    body = new BodyReader(context().executor(), input);
  }

  private void addContent(HttpContent content, BodyReader bodyReader) {
    bodyReader.add(content.content());
    if (content instanceof LastHttpContent last) {
      if (!last.trailingHeaders().isEmpty()) {
        countHead(connection.context().maxHeadBytes());
        trailers = last.trailingHeaders().entries();
        if (writer != null) {
          writer.requestClient().setTrailers(trailers);
        }
      }
      state = State.RESPONSE;
      bodyReader.end();
      if (bodyReader.isEmpty() && head != null && isUpgrade(head)) {
        HttpRequest upgradeRequest = head;
        head = null;
        state = State.HEAD;
        Http2Upgrade.upgrade(context(), connection, upgradeRequest);
      } else {
        dispatch();
      }
    }
  }

  /**
   * Returns whether to attempt an upgrade to HTTP/2. If Netty rejects the upgrade, it passes the
   * request back to this handler. This method then returns false, so that the request is served
   * over HTTP/1.1.
   */
  private boolean isUpgrade(HttpRequest request) {
    upgradeOffered = !upgradeOffered && Http2Upgrade.isOffered(request, connection);
    return upgradeOffered;
  }

  private void dispatch() {
    HttpRequest request = head;
    BodyReader bodyReader = body;
    if (request == null || bodyReader == null) {
      return;
    }
    head = null;
    closing |= !HttpUtil.isKeepAlive(request);
    ResponseWriter response = newResponseWriter(request);
    String contentType = request.headers().get(HttpHeaderNames.CONTENT_TYPE);
    response.requestClient().setContentType(contentType);
    response.requestClient().setTrailers(trailers);
    try {
      var entity =
          bodyReader.entity(
              reader.contentType(contentType, bodyReader.isAbsent()),
              HttpUtil.getContentLength(request, -1L));
      response.requestClient().setBody(bodyReader.publisher());
      response.handle(reader.read(request, entity, response.requestClient()));
    } catch (RejectedRequestException e) {
      reject(request, e.problem());
    }
  }

  private ResponseWriter newResponseWriter(@Nullable HttpRequest request) {
    ResponseWriter response =
        new ResponseWriter(connection, new Http1Response(this, connection, context(), request));
    writer = response;
    return response;
  }

  /**
   * Rejects a request that Netty's decoder or the {@link RequestReader} has found to be invalid.
   */
  private void reject(HttpRequest request, ProblemDetails problem) {
    boolean unparsable = request.uri().equals(UNPARSABLE_URI);
    String line = request.method() + " " + request.uri() + " " + request.protocolVersion();
    String origin = request.headers().get(HttpHeaderNames.ORIGIN);
    reject(
        new RejectedRequest(
            problem, false, unparsable ? RequestLine.UNKNOWN : RequestLine.of(line), origin));
  }

  private void reject(RejectedRequest rejected) {
    state = State.RESPONSE;
    head = null;
    closing = true;
    ResponseWriter response = newResponseWriter(null);
    response.handle(reader.placeholder(rejected, response.requestClient()));
  }

  private void reject(FramingError error) {
    if (error.inBody()) {
      failBody(error.fault().text());
    } else {
      ProblemDetails problem = connection.context().problem(error.fault());
      reject(new RejectedRequest(problem, true, error.line(), error.origin()));
    }
  }

  private void onDecodeFailure(Object message, Throwable cause) {
    if (cause instanceof PrematureChannelClosureException) {
      return;
    }
    String detail =
        cause.getMessage() == null ? "the request cannot be parsed." : cause.getMessage();
    if (message instanceof HttpRequest request) {
      reject(request, new RejectedRequestException(400, detail).problem());
    } else {
      failBody(detail);
    }
  }

  /**
   * Fails a malformed request body. The connection closes after the response, because no further
   * request can be read.
   */
  private void failBody(String reason) {
    closing = true;
    dispatch();
    state = State.RESPONSE;
    if (body != null) {
      body.fail(reason);
    }
  }

  boolean hasQueuedInput() {
    return !queued.isEmpty();
  }

  /** Returns whether the connection must close after the response that is about to be written. */
  boolean isLastResponse() {
    return closing
        || (writer != null && writer.requestClient().isMalformed())
        || connection.isDraining()
        || state != State.RESPONSE
        || (inputShutdown && queued.isEmpty());
  }

  /**
   * Completes the current request, and then continues with the next request or closes the
   * connection.
   *
   * @param last whether the response contained {@code Connection: close}
   */
  void onResponseWritten(boolean last) {
    // The rest of the body is discarded, so its reader would wait forever.
    truncate();
    writer = null;
    body = null;
    trailers = List.of();
    if (input != null) {
      input.close();
    }
    if (last) {
      discardInput();
      LingeringClose.start(context().channel());
      return;
    }
    state = State.HEAD;
    if (largeHead.size() > 0) {
      // Replace the decoder in a separate task, because this method may have been called from
      // within the decoder.
      context().executor().execute(this::replaceDecoder);
    }
    if (!processingQueued) {
      processQueued();
    }
  }

  /**
   * Processes the queued messages of pipelined requests. Uses a loop, because requests that
   * complete synchronously would otherwise cause unbounded recursion.
   */
  private void processQueued() {
    processingQueued = true;
    try {
      while (!queued.isEmpty() && state != State.RESPONSE && state != State.CLOSING) {
        Object next = queued.remove();
        queuedMemory.add(-size(next));
        process(next);
      }
      dispatchOrWait();
    } finally {
      processingQueued = false;
    }
    if (queued.isEmpty() && !context().channel().config().isAutoRead()) {
      var unused = context().channel().config().setAutoRead(true);
    }
    if (inputShutdown && state == State.HEAD) {
      var unused = context().close();
    }
  }

  private void discardInput() {
    state = State.CLOSING;
    queued.forEach(ReferenceCountUtil::release);
    queued.clear();
    queuedMemory.close();
  }

  /**
   * Closes the connection after the response to the current request. An idle connection is closed
   * after a short delay, so that a request that is just arriving is still served. This matters
   * because HTTP/1.1 has no way to tell the client that a request was not processed.
   */
  void closeWhenIdle() {
    closing = true;
    if (state == State.HEAD) {
      FramingGuard framing = context().pipeline().get(FramingGuard.class);
      boolean partialRequest = framing != null && framing.hasPartialHead();
      var unused =
          context()
              .executor()
              .schedule(
                  this::closeIdle,
                  partialRequest ? PARTIAL_REQUEST_TIMEOUT_MILLIS : 1,
                  TimeUnit.MILLISECONDS);
    }
  }

  private void closeIdle() {
    if (state == State.HEAD) {
      discardInput();
      LingeringClose.start(context().channel());
    }
  }

  /**
   * Handles a half-close, after which the client sends nothing more but may still read the
   * response.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event != ChannelInputShutdownEvent.INSTANCE) {
      context.fireUserEventTriggered(event);
      return;
    }
    inputShutdown = true;
    if (state == State.BODY) {
      dispatch();
      truncate();
    }
    if (writer == null || writer.isStreaming()) {
      var unused = context.close();
    } else {
      var unused =
          context
              .executor()
              .schedule(this::abortIfUnanswered, HALF_CLOSE_GRACE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void abortIfUnanswered() {
    if (writer != null
        && writer.requestClient().abortsOnHalfClose()
        && (!writer.isStarted() || writer.isStreaming())) {
      var unused = context().close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    truncate();
    if (writer != null) {
      writer.onDisconnect();
    }
    discardInput();
    context.fireChannelInactive();
  }

  private void truncate() {
    if (body != null) {
      body.truncate();
    }
  }

  private ChannelHandlerContext context() {
    return requireNonNull(ctx);
  }
}
