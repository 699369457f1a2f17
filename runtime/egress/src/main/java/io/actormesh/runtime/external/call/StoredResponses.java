package io.actormesh.runtime.external.call;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.client.StepReplies;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The outcome and the stored form of the response to an HTTP or gRPC step. */
record StoredResponses(ExternalExchange exchange) implements StepReplies {

  /** The statuses that gRPC also reports for calls that have started. */
  private static final Set<GrpcStatus> INCONCLUSIVE =
      Set.of(GrpcStatus.CANCELLED, GrpcStatus.ABORTED, GrpcStatus.RESOURCE_EXHAUSTED);

  private static final int MAX_QUOTED_BYTES = 1000;

  @Override
  public Outcome outcomeOf(Outcome completed) {
    UpstreamResponse error = completed.reply() == null ? exchange.takeErrorResponse() : null;
    return error == null ? completed : new Outcome(error, null);
  }

  @Override
  public @Nullable ErrorStatus errorOf(Object reply, Instant now) {
    UpstreamResponse response = (UpstreamResponse) reply;
    int status = response.status();
    String text = "HTTP " + status + ": " + response.body().take(MAX_QUOTED_BYTES).utf8String();
    Duration delay = RetryAfter.of(response.headers(), now);
    if (exchange.request().isGrpc()) {
      HttpHeaders end =
          response.headers().contains(GrpcHeaders.STATUS)
              ? response.headers()
              : response.trailers();
      GrpcStatus grpc = GrpcStatus.parse(end.get(GrpcHeaders.STATUS));
      status = INCONCLUSIVE.contains(grpc) ? 500 : grpc.httpStatus();
      delay = delay == null ? RetryAfter.ofGrpc(end) : delay;
      text = grpc + ": " + end.get(GrpcHeaders.MESSAGE, "");
    }
    return status < 300 || status == 303 || status == 304
        ? null
        : new ErrorStatus(status, text, delay);
  }

  @Override
  public boolean isIdempotent(Call<?> call) {
    // PUT and DELETE have an idempotent effect, but a repeated DELETE receives 404.
    ExternalRequest request = exchange.request();
    return !isUnsafeRequest()
        || (request.isGrpc() && request.http().idempotent())
        || call.service.operation(request.operation()).idempotent();
  }

  @Override
  public boolean isUnsafeRequest() {
    return !exchange.request().isSafe();
  }

  @Override
  public byte[] encode(Object reply) {
    UpstreamResponse response = (UpstreamResponse) reply;
    ByteBuf out = Unpooled.buffer().writeInt(response.status());
    for (HttpHeaders fields : List.of(response.headers(), response.trailers())) {
      out.writeInt(fields.size());
      for (Map.Entry<String, String> field : fields) {
        for (String text : List.of(field.getKey(), field.getValue())) {
          out.writeInt(text.length()).writeCharSequence(text, StandardCharsets.ISO_8859_1);
        }
      }
    }
    return ByteBufUtil.getBytes(out.writeBytes(response.body().toArray()));
  }

  @Override
  public Object decode(byte[] bytes) {
    ByteBuf in = Unpooled.wrappedBuffer(bytes);
    int status = in.readInt();
    HttpHeaders headers = readFields(in);
    HttpHeaders trailers = readFields(in);
    return new UpstreamResponse(
        status, headers, ByteString.fromByteBuffer(in.nioBuffer()), trailers, null, null);
  }

  private static HttpHeaders readFields(ByteBuf in) {
    HttpHeaders fields = new DefaultHttpHeaders();
    for (int count = in.readInt(); count > 0; count--) {
      fields.add(readText(in), readText(in));
    }
    return fields;
  }

  private static CharSequence readText(ByteBuf in) {
    return in.readCharSequence(in.readInt(), StandardCharsets.ISO_8859_1);
  }
}
