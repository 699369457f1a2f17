package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.util.regex.Pattern;

/**
 * A method of an external gRPC service. Immutable.
 *
 * @param <R> the type of the response message
 */
public final class GrpcMethod<R> {

  private static final Pattern NAME = Pattern.compile("[\\w.]+/\\w+");

  private final String name;
  private final Reader<R> parser;
  private final boolean idempotent;

  /** The parser of a response message. */
  interface Reader<R> {
    R parseFrom(byte[] bytes, int offset, int length) throws InvalidProtocolBufferException;
  }

  GrpcMethod(String name, Reader<R> parser, boolean idempotent) {
    this.name = name;
    this.parser = parser;
    this.idempotent = idempotent;
  }

  /**
   * Returns a method that is not idempotent.
   *
   * @param name the full name, such as {@code shop.v1.Rates/GetRate}
   * @param parser the parser of the generated response class, such as {@code Rate.parser()}
   */
  public static <R> GrpcMethod<R> of(String name, Parser<R> parser) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name: '" + name + "' (expected: package.Service/Method, such as shop.v1.Rates/GetRate)");
    }
    return new GrpcMethod<>(name, requireNonNull(parser, "parser")::parseFrom, false);
  }

  /**
   * Returns a copy of this method that can safely run twice. Its calls are also retried after a
   * lost connection and after the status {@code UNAVAILABLE}.
   */
  public GrpcMethod<R> idempotent() {
    return new GrpcMethod<>(name, parser, true);
  }

  /** Returns the name without the service, which identifies the method in policies and metrics. */
  String operation() {
    return name.substring(name.indexOf('/') + 1);
  }

  String path() {
    return "/" + name;
  }

  Reader<R> parser() {
    return parser;
  }

  boolean isIdempotent() {
    return idempotent;
  }

  @Override
  public String toString() {
    return name;
  }
}
