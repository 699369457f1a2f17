package io.actormesh.runtime.external.call;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.access.OperationAccess;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallArgument;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.client.ExternalDestination;
import io.actormesh.runtime.client.HedgeExclusion;
import io.actormesh.runtime.client.OperationTarget;
import io.actormesh.runtime.client.TargetProtocol;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.codec.json.DiagnosticJson;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.limit.HttpResource;
import io.actormesh.runtime.link.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of one operation of an external service. Its messages are {@link ExternalExchange}s,
 * and its replies are {@link UpstreamResponse}s.
 */
record ExternalProtocol(ExternalDestination.Discovery discovery, OperationAccess access)
    implements TargetProtocol {

  static ExternalExchange exchangeOf(Call<?> call) {
    return (ExternalExchange) call.message;
  }

  private static UpstreamRequest requestOf(Call<?> call) {
    return exchangeOf(call).request().http();
  }

  @Override
  public <C> @Nullable CallArgument argumentOf(
      OperationTarget<C> target, C message, int maxPayload, @Nullable CallerBytes bytes) {
    return null;
  }

  @Override
  public @Nullable String advice(FailureCode code) {
    return ExternalFailures.advice(code);
  }

  @Override
  public boolean isArgumentConsumed(Call<?> call) {
    return exchangeOf(call).isBodyConsumed();
  }

  @Override
  public <C> @Nullable ByteBuf encode(Call<C> call, Endpoint endpoint, ByteBufAllocator buffers) {
    return null;
  }

  @Override
  public int prepare(CallAttempt<?> attempt) {
    return attempt.call().isCompleted() ? -1 : requestOf(attempt.call()).body().size();
  }

  @Override
  public Object operationHolder(Call<?> call) {
    return HttpResource.of(call.operation(), requestOf(call).target());
  }

  @Override
  public @Nullable String header(Call<?> call, String name) {
    return exchangeOf(call).header(name);
  }

  @Override
  public void addHeaderNames(Call<?> call, Collection<String> names) {
    exchangeOf(call).addHeaderNames(names);
  }

  /** Applies the access rules, because the service has no host that could apply them. */
  @Override
  public @Nullable String denial(Call<?> call) {
    Refusal denial = access.externalRefusal(call.service.access(), call.caller, call.identity);
    return denial == null ? null : denial.detail();
  }

  @Override
  public boolean queuesByPriority() {
    return false;
  }

  @Override
  public boolean infersOverload(Call<?> call) {
    return !exchangeOf(call).request().proxied();
  }

  @Override
  public boolean wasOverloaded(Call<?> call) {
    return exchangeOf(call).wasOverloaded();
  }

  @Override
  public int resourceOf(Call<?> call) {
    return HttpResource.templateHash(call.operation(), requestOf(call).target());
  }

  @Override
  public HedgeExclusion hedgeExclusion(Call<?> call) {
    return HedgeExclusion.EXTERNAL;
  }

  @Override
  public boolean mayLeaveCluster(Call<?> call) {
    return false;
  }

  @Override
  public String describeNoFailover(Call<?> call) {
    return "";
  }

  @Override
  public String describeNoEndpoints() {
    return discovery.describeEmptyResult();
  }

  @Override
  public boolean canMirror(Call<?> call, Object reply) {
    return exchangeOf(call).canMirror(reply);
  }

  @Override
  @SuppressWarnings("unchecked") // The message of the call is its exchange.
  public <C> C mirroredMessage(Call<C> call) {
    return (C) exchangeOf(call).mirroredCopy();
  }

  @Override
  public <C> byte[] messageJson(Call<C> call, DiagnosticJson json) {
    return ExternalJson.request(requestOf(call));
  }

  @Override
  public byte[] replyJson(Call<?> call, Object reply, boolean forTap, DiagnosticJson json) {
    return ExternalJson.response((UpstreamResponse) reply, !forTap);
  }
}
