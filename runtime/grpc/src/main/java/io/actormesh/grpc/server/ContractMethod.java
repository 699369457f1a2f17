package io.actormesh.grpc.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.grpc.schema.MethodSchema;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Serves an operation of a contract as a gRPC method. Thread-safe.
 *
 * @param <C> the service's protocol
 */
final class ContractMethod<C> implements Consumer<GrpcCall> {

  private static final String KEY = ServiceSchema.KEY_METADATA;
  private static final String BINARY_KEY = KEY + "-bin";
  private static final GrpcMessage NO_HEAD = new GrpcMessage(new byte[0], 0, 0, false);

  /** The maximum size of a reply that is compressed on the event loop. */
  private static final int MAX_INLINE_COMPRESSION = 32 * 1024;

  private final ServiceSchema<C> service;
  private final MethodSchema<C> method;
  private final Operation<C> operation;
  private final MethodRoutes<C> routes;
  private final MessageValidator.Check elementCheck;

  ContractMethod(
      ServiceSchema<C> service,
      MethodSchema<C> method,
      MethodRoutes<C> routes,
      MessageValidator validator) {
    this.routes = routes;
    this.service = service;
    this.method = method;
    this.operation = method.operation();
    this.elementCheck = validator.elementCheck(operation);
  }

  @Override
  public void accept(GrpcCall call) {
    String key = readEntityKey(call);
    call.request.readIdempotencyKey();
    if (!operation.streamsArgument()) {
      if (operation.streamsReply()) {
        var unused = call.openStream();
      }
      SingleRequest.read(call, message -> invokeAfterRead(call, decodeRequest(call, message, key)));
      return;
    }
    StreamedRequest request = new StreamedRequest(call);
    if (!operation.streamsReply()) {
      request.requireProgress(call.request.maxReplyTime());
    }
    UnaryOperator<Object> limit =
        routes.limits().newStreamCheck(call.settings().requests().maxBody());
    Consumer<GrpcMessage> onHead =
        head ->
            invoke(
                call,
                operation.withArgument(
                    decodeRequest(call, head, key),
                    request.elements(element -> limit.apply(decodeElement(element)))));
    if (method.hasHead()) {
      request.readHead(onHead);
    } else {
      onHead.accept(NO_HEAD);
    }
  }

  /** Returns the entity key in the metadata, or null if the service takes none. */
  private @Nullable String readEntityKey(GrpcCall call) {
    String key = null;
    int count = 0;
    for (HttpHeader header : call.request.http().getHeaders()) {
      if (header.is(KEY) || header.is(BINARY_KEY)) {
        key = header.is(KEY) ? header.value() : decodeKey(header.value());
        call.request.setEntityKey(key);
        count++;
      }
    }
    if (service.requiresKey() && count != 1) {
      throw Problems.badRequest(
          "The call must have exactly one metadata entry " + KEY + " with the entity key.");
    }
    if (!service.requiresKey() && count != 0) {
      throw Problems.badRequest(
          service.fullName() + " takes no entity key in metadata. Remove the entry " + KEY + ".");
    }
    return key;
  }

  private static String decodeKey(String base64) {
    try {
      return UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(Base64.getDecoder().decode(base64)))
          .toString();
    } catch (IllegalArgumentException | CharacterCodingException invalid) {
      throw Problems.badRequest("Invalid " + BINARY_KEY + " (expected: UTF-8 text in base64).");
    }
  }

  /**
   * Calls the service after the event loop has decoded all requests that it has read. The calls
   * then reach the actor in a burst, which wakes its thread once instead of once per call.
   */
  private void invokeAfterRead(GrpcCall call, C message) {
    call.post(() -> invoke(call, message));
  }

  private void invoke(GrpcCall call, C message) {
    CompletionStage<Object> reply = call.request.call(service.contract(), operation, message);
    if (operation.streamsReply()) {
      call.await(
          reply,
          source ->
              StreamedReply.send(
                  call,
                  elements(source),
                  element -> call.encoding.frame(encode(call, element)),
                  method.repliesWithMetadata()),
          source -> elements(source).runWith(Sink.cancelled(), call.context.system()));
    } else {
      call.await(reply, value -> respond(call, encode(call, value)), value -> {});
    }
  }

  private static void respond(GrpcCall call, byte[] reply) {
    if (reply.length > MAX_INLINE_COMPRESSION && call.encoding.compresses(reply.length)) {
      call.await(
          CompletableFuture.supplyAsync(
              () -> call.encoding.frame(reply), call.context.system().executionContext()),
          call::respond,
          frame -> {});
    } else {
      call.respond(call.encoding.frame(reply));
    }
  }

  @SuppressWarnings("unchecked") // The reply of a streaming operation is always a Source.
  private static Source<Object, NotUsed> elements(Object reply) {
    return (Source<Object, NotUsed>) reply;
  }

  private C decodeRequest(GrpcCall call, GrpcMessage message, @Nullable String key) {
    try {
      C request =
          method.decodeRequest(
              message.bytes(),
              message.offset(),
              message.length(),
              routes.readMetadata(call.request),
              call::requestMetadata);
      if (key != null) {
        method.checkKey(request, key);
      }

      checkLimits(request);
      return request;
    } catch (CodecException invalid) {
      throw Problems.badRequest(String.valueOf(invalid.getMessage()));
    }
  }

  private void checkLimits(C request) {
    try {
      routes.limits().check(operation, request);
    } catch (InvalidRequestException invalid) {
      // The status of MEDIA_TYPE is UNIMPLEMENTED, which a client would read as a missing method.
      throw invalid.problem().code() == FailureCode.MEDIA_TYPE
          ? Problems.badRequest(invalid.problem().detail())
          : invalid;
    }
  }

  private Object decodeElement(GrpcMessage message) {
    try {
      return elementCheck.require(
          method.decodeElement(message.bytes(), message.offset(), message.length()));
    } catch (CodecException | FieldProblem invalid) {
      throw Problems.badRequest(String.valueOf(invalid.getMessage()));
    }
  }

  private byte[] encode(GrpcCall call, Object reply) {
    try {
      call.metadata.add(reply);
      return method.encodeReply(reply, GrpcMessage.PREFIX_LENGTH);
    } catch (CodecException invalid) {
      throw Problems.of(FailureCode.REPLY_NOT_SERIALIZABLE, String.valueOf(invalid.getMessage()));
    }
  }
}
