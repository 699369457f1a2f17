package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.telemetry.StreamEnd;

/**
 * A route observer that forwards all events to a delegate and also adds stream events to the
 * request's access log record.
 */
record RecordedRoute(RouteObserver delegate, RequestRecord record) implements RouteObserver {

  @Override
  public void begin() {
    delegate.begin();
  }

  @Override
  public void end(int status, long nanos) {
    delegate.end(status, nanos);
  }

  @Override
  public void streamBegin() {
    delegate.streamBegin();
    record.onStreamStart();
  }

  @Override
  public void streamElements(long sent, long received) {
    delegate.streamElements(sent, received);
    record.onStreamElements(sent, received);
  }

  @Override
  public void streamBytes(long sent) {
    delegate.streamBytes(sent);
    record.onStreamBytes(sent);
  }

  @Override
  public void streamEnd(StreamEnd outcome) {
    delegate.streamEnd(outcome);
    record.onStreamEnd(outcome);
  }
}
