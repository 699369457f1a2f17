package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.ingress.Form;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.runtime.ingress.form.BodyChunks;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.form.FormText;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.route.FileBody;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.jspecify.annotations.Nullable;

/** The request that a plain handler receives. */
final class HandlerRequest implements RouteRequest {
  private final RouteExecution execution;
  private final Map<String, String> parameters;
  private final ApplicationExchange request;
  private final IngressContext context;
  private final ForwardedRequests forwarded;
  private final AtomicBoolean bodyTaken = new AtomicBoolean();
  private volatile @Nullable BodyInput input;

  HandlerRequest(
      RouteExecution execution,
      Map<String, String> parameters,
      IngressContext context,
      ForwardedRequests forwarded) {
    this.execution = execution;
    this.parameters = parameters;
    this.request = execution.request();
    this.context = context;
    this.forwarded = forwarded;
  }

  @Override
  public HttpRequest http() {
    return execution.http();
  }

  @Override
  public String pathParameter(String name) {
    String value = parameters.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "name: "
              + name
              + " (expected: a parameter of the route's template: "
              + parameters.keySet()
              + ")");
    }
    return value;
  }

  @Override
  public Optional<String> header(String name) {
    if (name.equalsIgnoreCase("content-type")) {
      return Optional.ofNullable(contentType());
    }
    if (name.equalsIgnoreCase("content-length")) {
      return request.exchange.request.entity().getContentLengthOption().stream()
          .mapToObj(Long::toString)
          .findAny();
    }
    List<String> values = new ArrayList<>(1);
    for (HttpHeader header : request.exchange.request.getHeaders()) {
      if (header.name().equalsIgnoreCase(name)) {
        values.add(header.value());
      }
    }
    if (values.isEmpty() && name.equalsIgnoreCase("host")) {
      // HTTP/2 sends the host as a part of the URI.
      values.add(request.exchange.request.getUri().asScala().authority().toString());
    }
    String separator = name.equalsIgnoreCase("cookie") ? "; " : ", ";
    return values.isEmpty() ? Optional.empty() : Optional.of(String.join(separator, values));
  }

  @Override
  public Optional<HttpCaller> caller() {
    return request.caller();
  }

  @Override
  public ActorSystem<?> system() {
    return context.system();
  }

  @Override
  public byte[] bytes() throws IOException {
    return body(context.settings().requests().maxBody()).readAllBytes();
  }

  @Override
  public String text() throws IOException {
    return FormText.decode(bytes(), contentType(), "body");
  }

  @Override
  public InputStream body(long maxBytes) {
    BodyInput opened = new BodyInput(takeBody(maxBytes));
    input = opened;
    request.onEnd(opened::close);
    return opened;
  }

  @Override
  public Form form(long maxBytes) throws IOException {
    FormReader.Reading<Form> reading =
        context.forms.read(takeBody(maxBytes), contentType(), request::reserveFields);
    request.onEnd(reading.release());
    return BodyInput.await(reading.form());
  }

  @Override
  public HttpResponse file(ContentType type, Path file) throws IOException {
    FileChannel channel = FileChannel.open(file);
    request.onEnd(() -> FileBody.close(channel));
    FileBody body = FileBody.of(type, channel);
    return HttpResponse.create().withEntity(body.entity()).addAttribute(FileBody.KEY, body);
  }

  @Override
  public CompletionStage<HttpResponse> forward(HttpRequest other) {
    return forwarded.send(request.exchange, other);
  }

  /** Discards the part of the body that the handler has not read. */
  void stopReading() {
    BodyInput opened = input;
    if (opened != null) {
      opened.close();
    }
  }

  private BodyChunks takeBody(long maxBytes) {
    if (maxBytes < 0) {
      throw new IllegalArgumentException("maxBytes: " + maxBytes + " (expected: >= 0)");
    }
    // A small body could be read again, but the handler would then fail only for large ones.
    if (bodyTaken.getAndSet(true)) {
      throw new IllegalStateException(
          "The request body has already been read. Read it once, and keep the result");
    }
    if (request.exchange.request.entity() instanceof HttpEntity.Strict whole) {
      return whole.getData().size() > maxBytes
          ? BodyChunks.rejected(tooLarge(maxBytes))
          : BodyChunks.of(whole.getData());
    }
    return context.bodies.chunks(
        http()
            .entity()
            .withSizeLimit(maxBytes)
            .getDataBytes()
            .mapError(EntityStreamSizeException.class, exceeded -> tooLarge(maxBytes)));
  }

  private InvalidRequestException tooLarge(long maxBytes) {
    int maxBody = context.settings().requests().maxBody();
    return new InvalidRequestException(RouteFailures.tooLarge(maxBytes, maxBody, true));
  }

  private @Nullable String contentType() {
    return request.exchange.client().contentType();
  }
}
