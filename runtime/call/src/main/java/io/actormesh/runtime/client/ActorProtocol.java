package io.actormesh.runtime.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.codec.json.DiagnosticJson;
import io.actormesh.runtime.policy.OperationDefaults;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.jspecify.annotations.Nullable;

/** The protocol of a mesh service, whose contract describes its messages and replies. */
enum ActorProtocol implements TargetProtocol {
  INSTANCE;

  private static final byte[] JSON_NULL = "null".getBytes(UTF_8);

  @Override
  public <C> @Nullable CallArgument argumentOf(
      OperationTarget<C> target, C message, int maxPayload, @Nullable CallerBytes bytes) {
    return CallArgument.of(target, message, maxPayload, bytes);
  }

  @Override
  public boolean isArgumentConsumed(Call<?> call) {
    return call.argument != null && call.argument.isConsumed();
  }

  @Override
  public <C> ByteBuf encode(Call<C> call, Endpoint endpoint, ByteBufAllocator buffers) {
    return call.target
        .formats()
        .of(endpoint)
        .codec()
        .encodeRequest(call.message, buffers, call.service.maxPayload());
  }

  @Override
  public int prepare(CallAttempt<?> attempt) {
    return attempt.endpoint().info().local() ? 0 : attempt.retainPayload();
  }

  @Override
  public Object operationHolder(Call<?> call) {
    return call.operation();
  }

  @Override
  public @Nullable String header(Call<?> call, String name) {
    return null;
  }

  /** Returns null, because the serving node applies the access rules. */
  @Override
  public @Nullable String denial(Call<?> call) {
    return null;
  }

  @Override
  public boolean queuesByPriority() {
    return true;
  }

  @Override
  public boolean infersOverload(Call<?> call) {
    return false;
  }

  @Override
  public boolean wasOverloaded(Call<?> call) {
    return false;
  }

  @Override
  public @Nullable HedgeExclusion hedgeExclusion(Call<?> call) {
    return HedgeExclusion.of(
        call, call.policy, call.target.route(), OperationDefaults.isUnary(call.target.operation()));
  }

  /**
   * {@inheritDoc} A call that arrived from another cluster never leaves again, which prevents
   * loops. A call with an idempotency key never leaves, because clusters do not share their keys.
   */
  @Override
  public boolean mayLeaveCluster(Call<?> call) {
    return call.target.operation().canCrossClusters()
        && !call.target.operation().acceptsIdempotencyKey()
        && (call.idempotency == null || call.idempotency.mayLeaveCluster())
        && !MeshCaller.isRemote(call.caller)
        && !MeshCaller.isMirror(call.caller);
  }

  @Override
  public String describeNoFailover(Call<?> call) {
    if (MeshCaller.isRemote(call.caller)) {
      return " A call from another cluster does not fail over again.";
    }
    return call.target.operation().canCrossClusters()
        ? ""
        : " An operation with actor references or files does not fail over to another cluster.";
  }

  @Override
  public String describeNoEndpoints() {
    return "No node in the mesh hosts the service.";
  }

  @Override
  public boolean canMirror(Call<?> call, Object reply) {
    // The copy is sent after the reply, when the files of the request have been removed.
    return !call.target.operation().streamsReply()
        && !call.target.operation().streamsArgument()
        && !call.target.operation().takesFiles();
  }

  @Override
  public <C> C mirroredMessage(Call<C> call) {
    return call.message;
  }

  @Override
  public <C> byte[] messageJson(Call<C> call, DiagnosticJson json) {
    return json.writeMessage(call.target.operation(), call.message);
  }

  @Override
  public byte[] replyJson(Call<?> call, Object reply, boolean forTap, DiagnosticJson json) {
    return reply instanceof Done || reply instanceof NotUsed
        ? JSON_NULL
        : json.writeReply(call.target.operation(), reply);
  }
}
