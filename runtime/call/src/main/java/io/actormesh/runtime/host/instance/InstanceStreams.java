package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.stream.StreamFailures;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * The open streams of an instance. Streams are independent of the instance's actor, but they count
 * as work in flight until they terminate. This class is thread-safe.
 */
public final class InstanceStreams {

  private final ServiceContext service;
  private final InstanceObserver observer;
  private final Map<HostedStream, Share> open = new ConcurrentHashMap<>();
  private final SharedLimit limit;
  private volatile boolean terminating;

  InstanceStreams(ServiceContext service, InstanceObserver observer) {
    this.service = service;
    this.observer = observer;
    this.limit =
        service.newLimit(
            RefusalMessages.STREAMS,
            ServicePolicy.Throttle::instanceStreams,
            AutoLimits.Setting.INSTANCE_STREAMS);
  }

  SharedLimit limit() {
    return limit;
  }

  /** Returns the rejection for a streaming call if its operation may open no further stream. */
  @Nullable Refusal checkLimit(int instance, String operation) {
    long now = service.host().ticker().nowNanos();
    return limit.admits(Claimant.of(service.name(), operation, null), now)
        ? null
        : RefusalMessages.tooManyStreams(
            service.name(), instance, limit.limit(), limit.reportRejection(now));
  }

  /** Opens the reply stream of a call to the given operation. */
  public HostedStream openReplyStream(String operation) {
    HostedStream stream = openStream("the reply of ", operation, null);
    if (terminating) {
      stream.lifecycle().abort(drainingFailure());
    }
    return stream;
  }

  /** Opens the request stream of a call. */
  HostedStream openRequestStream(HostedCall<?> call) {
    return openStream("the stream sent to ", call.operation(), call);
  }

  /** Returns the source from which the service reads a request stream. */
  Source<Object, NotUsed> requestSource(
      HostedStream stream, OperationBinding<?> binding, InboundCall call, Object body) {
    return binding.requestStream(
        call,
        body,
        stream.lifecycle(),
        runner(),
        failure ->
            StreamFailures.of(
                StreamFailures.ofArgument(failure.fault()),
                service.name(),
                binding.name(),
                failure,
                List.of()));
  }

  private HostedStream openStream(String kind, String operation, @Nullable HostedCall<?> reader) {
    String name = kind + service.name() + "/" + operation;
    HostedStream stream = new HostedStream(name, reader, this, service.host().streams());
    open.put(stream, limit.acquire(Claimant.of(service.name(), operation, null), 1));
    observer.onStreamOpened();
    return stream;
  }

  public StreamRunner runner() {
    return service.host().streams().runner();
  }

  /**
   * Handles a request stream that outlives its call. From this point, draining terminates it like a
   * reply stream.
   */
  void onDetached(HostedStream stream) {
    if (terminating) {
      stream.lifecycle().abort(drainingFailure());
    }
  }

  ExceptionLog exceptions() {
    return service.exceptions();
  }

  void onElement() {
    observer.onStreamElement();
  }

  void onEnded(HostedStream stream, @Nullable StreamFault fault) {
    Share share = open.remove(stream);
    if (share != null) {
      share.release(1);
    }
    observer.onStreamEnded(fault);
  }

  public int openCount() {
    return open.size();
  }

  /**
   * Terminates all current and future reply streams and detached request streams. Other request
   * streams are terminated when their calls complete.
   */
  public void terminate() {
    terminating = true;
    for (HostedStream stream : open.keySet()) {
      if (stream.isReply() || stream.detached()) {
        stream.lifecycle().abort(drainingFailure());
      }
    }
  }

  /**
   * Terminates a stream whose entity has stopped. The subscriber reaches the key's next actor when
   * it reconnects.
   */
  public void terminate(HostedStream stream) {
    stream.lifecycle().abort(drainingFailure());
  }

  /**
   * Fails the calls that are still reading a request stream. A handler that blocks on its stream
   * would otherwise keep its actor from stopping until it is interrupted.
   */
  public void failUploads() {
    open.keySet().forEach(stream -> stream.failReader(RefusalMessages.stopped()));
  }

  private StreamFailure drainingFailure() {
    return new StreamFailure(
        StreamFault.DRAINING, "the node that serves " + service.name() + " is draining");
  }
}
