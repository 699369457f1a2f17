package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.NettyServer.json;
import static io.actormesh.benchmarks.breadth.NettyServer.response;
import static io.actormesh.benchmarks.breadth.Shipment.JSON;
import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.NOT_MODIFIED;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpResponseStatus.PARTIAL_CONTENT;
import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.actormesh.benchmarks.breadth.Depot.Item;
import io.actormesh.benchmarks.breadth.NettyServer.Route;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.FileUpload;
import io.netty.handler.codec.http.multipart.HttpPostRequestDecoder;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** The hand-written counterparts of the routes of {@link HttpRows}. */
public final class NettyRoutes {

  static final String BYTES = "application/octet-stream";
  static final String NDJSON = "application/x-ndjson";
  static final String SSE = "text/event-stream";

  /** The size above which an upload goes to a temporary file, as it does in the ingress. */
  private static final int MAX_UPLOAD_IN_MEMORY = 64 * 1024;

  private static final int CHUNK_BYTES = 16 * 1024;

  /** The body of {@link Depot.Mirror}. */
  public record Envelope(Shipment shipment) {}

  /** The body of {@link Depot.Declare}. */
  public record Declaration(List<@Valid Item> items) {}

  private NettyRoutes() {}

  static Route query() {
    return (request, channel) -> countCodes(new QueryStringDecoder(request.uri()));
  }

  static Route form() {
    return (request, channel) ->
        countCodes(new QueryStringDecoder(request.content().toString(UTF_8), false));
  }

  private static FullHttpResponse countCodes(QueryStringDecoder fields) throws IOException {
    return json(requireNonNull(fields.parameters().get("codes")).size());
  }

  static Route mirror() {
    return (request, channel) -> json(JSON.readValue(body(request), Envelope.class).shipment());
  }

  static Route validate(Validator validator) {
    return (request, channel) -> {
      Declaration declaration = JSON.readValue(body(request), Declaration.class);
      List<String> errors =
          validator.validate(declaration).stream()
              .map(error -> error.getPropertyPath() + ": " + error.getMessage())
              .toList();
      return errors.isEmpty()
          ? json(declaration.items().size())
          : json(errors).setStatus(BAD_REQUEST);
    };
  }

  static Route gzip() {
    return (request, channel) -> {
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      JSON.writeValue(new GZIPOutputStream(compressed, 8192), Depot.shipment(size(request)));
      FullHttpResponse response = response(OK, "application/json", compressed.toByteArray());
      response.headers().set("content-encoding", "gzip");
      return response;
    };
  }

  static Route conditional() {
    return (request, channel) -> {
      Shipment shipment = Depot.shipment(size(request));
      String tag = '"' + shipment.carrier() + '"';
      FullHttpResponse response =
          tag.equals(request.headers().get("if-none-match"))
              ? new DefaultFullHttpResponse(HTTP_1_1, NOT_MODIFIED)
              : json(shipment);
      response.headers().set("etag", tag);
      return response;
    };
  }

  static Route length() {
    return (request, channel) -> json(body(request).length);
  }

  static Route multipart() {
    return (request, channel) -> {
      HttpPostRequestDecoder form =
          new HttpPostRequestDecoder(new DefaultHttpDataFactory(MAX_UPLOAD_IN_MEMORY), request);
      try {
        return json(((FileUpload) form.getBodyHttpData("scan")).length());
      } finally {
        form.destroy();
      }
    };
  }

  static Route upload() {
    return (request, channel) -> {
      int length = request.content().readableBytes();
      if (length <= MAX_UPLOAD_IN_MEMORY) {
        return json(body(request).length);
      }
      Path spooled = Files.createTempFile("upload", null);
      try (FileChannel file = FileChannel.open(spooled, WRITE, DELETE_ON_CLOSE)) {
        return json(request.content().readBytes(file, 0, length));
      }
    };
  }

  static Route download() {
    return (request, channel) -> response(OK, BYTES, Depot.scan(size(request)));
  }

  static Route range() {
    return (request, channel) -> {
      byte[] scan = Depot.scan(size(request));
      return partial(
          request, scan.length, (first, length) -> Unpooled.wrappedBuffer(scan, first, length));
    };
  }

  static Route fileRange(Path folder) {
    return (request, channel) -> {
      try (FileChannel file = FileChannel.open(folder.resolve(Integer.toString(size(request))))) {
        return partial(
            request,
            file.size(),
            (first, length) -> {
              ByteBuf part = channel.alloc().buffer(length);
              part.writeBytes(file, first, length);
              return part;
            });
      }
    };
  }

  @FunctionalInterface
  private interface Slicer {
    ByteBuf slice(int first, int length) throws IOException;
  }

  private static FullHttpResponse partial(FullHttpRequest request, long total, Slicer contents)
      throws IOException {
    String[] range = request.headers().get("range").split("[=-]", -1);
    int first = Integer.parseInt(range[1]);
    int last = Integer.parseInt(range[2]);
    FullHttpResponse response =
        response(PARTIAL_CONTENT, BYTES, contents.slice(first, last - first + 1));
    response.headers().set("content-range", "bytes " + first + "-" + last + "/" + total);
    return response;
  }

  /** Returns a route that streams the parcels of a shipment as NDJSON or server-sent events. */
  static Route unload(String type, int parcels) {
    return (request, channel) -> stream(channel, type, Depot.shipment(parcels).parcels());
  }

  static Route convey() {
    return (request, channel) ->
        stream(channel, NDJSON, JSON.readerFor(Shipment.class).readValues(body(request)).readAll());
  }

  private static Object stream(Channel channel, String type, List<?> elements) {
    HttpResponse head = new DefaultHttpResponse(HTTP_1_1, OK);
    head.headers().set("content-type", type).set("transfer-encoding", "chunked");
    var unused = channel.write(head);
    boolean events = type.equals(SSE);
    ByteBuf chunk = channel.alloc().buffer();
    for (Object element : elements) {
      if (chunk.readableBytes() >= CHUNK_BYTES) {
        unused = channel.writeAndFlush(new DefaultHttpContent(chunk));
        chunk = channel.alloc().buffer();
      }
      chunk.writeCharSequence(events ? "data: " : "", UTF_8);
      chunk.writeBytes(Shipment.encode(element)).writeCharSequence(events ? "\n\n" : "\n", UTF_8);
    }
    return new DefaultLastHttpContent(chunk);
  }

  static Route webSocket() {
    return (request, channel) -> {
      channel
          .pipeline()
          .addLast(
              new SimpleChannelInboundHandler<TextWebSocketFrame>() {
                @Override
                protected void channelRead0(
                    ChannelHandlerContext context, TextWebSocketFrame frame) {
                  Shipment shipment = Shipment.decode(ByteBufUtil.getBytes(frame.content()));
                  ByteBuf reply = Unpooled.wrappedBuffer(Shipment.encode(shipment));
                  var unused = context.writeAndFlush(new TextWebSocketFrame(reply));
                }
              });
      var unused =
          new WebSocketServerHandshakerFactory("ws://localhost", null, false)
              .newHandshaker(request)
              .handshake(channel, request);
      return Unpooled.EMPTY_BUFFER;
    };
  }

  private static byte[] body(FullHttpRequest request) {
    return ByteBufUtil.getBytes(request.content());
  }

  /** Returns the last segment of the path as a number. */
  private static int size(FullHttpRequest request) {
    return Integer.parseInt(request.uri().substring(request.uri().lastIndexOf('/') + 1));
  }
}
