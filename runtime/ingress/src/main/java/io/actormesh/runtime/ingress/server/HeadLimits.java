package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.http.RejectedRequest;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.RequestHead;
import org.jspecify.annotations.Nullable;

/** Rejects requests whose request line or headers are malformed or too large. Immutable. */
final class HeadLimits {

  private final IngressObserver observer;
  private final int maxHeaders;
  private final int maxHeaderBytes;
  private final int maxUri;

  HeadLimits(IngressSecurity.Limits limits, IngressObserver observer) {
    this.observer = observer;
    this.maxHeaders = limits.headers();
    this.maxHeaderBytes = limits.headerBytes();
    this.maxUri = limits.uri();
  }

  void checkParsed(@Nullable RejectedRequest rejected) {
    if (rejected != null) {
      if (rejected.framing()) {
        observer.onRejected("framing");
      }
      throw new InvalidRequestException(rejected.problem());
    }
  }

  void checkHeaderLimits(RequestHead head) {
    if (head.count() > maxHeaders) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.HEADERS_TOO_LARGE,
                  "The request has "
                      + head.count()
                      + " headers, which exceeds the limit of "
                      + maxHeaders
                      + ".")
              .withLimit("ingress.max-headers", maxHeaders));
    }
    if (head.bytes() > maxHeaderBytes) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.HEADERS_TOO_LARGE,
                  "The request header size of "
                      + head.bytes()
                      + " bytes exceeds the limit of "
                      + maxHeaderBytes
                      + " bytes.")
              .withLimit("ingress.max-header-bytes", maxHeaderBytes));
    }
  }

  void checkUriLength(int length) {
    if (length > maxUri) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.URI_TOO_LONG,
                  "The request URI length of "
                      + length
                      + " characters exceeds the limit of "
                      + maxUri
                      + ".")
              .withLimit("ingress.max-uri", maxUri));
    }
  }
}
