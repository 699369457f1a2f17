package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.codec.json.DiagnosticJson;
import io.actormesh.runtime.failure.FailureCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Collection;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a call that depend on the kind of service: actors with a contract, or an external
 * HTTP service. Implementations are thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface TargetProtocol {
  /** Returns the streamed argument of a message, or null if the call path has none to manage. */
  <C> @Nullable CallArgument argumentOf(
      OperationTarget<C> target, C message, int maxPayload, @Nullable CallerBytes bytes);

  /** Returns whether an attempt has consumed a part of the request that cannot be replayed. */
  boolean isArgumentConsumed(Call<?> call);

  /** Encodes the message for an endpoint, or returns null if the link sends it unchanged. */
  <C> @Nullable ByteBuf encode(Call<C> call, Endpoint endpoint, ByteBufAllocator buffers);

  /** Prepares an attempt's request. Returns its size in bytes, or -1 if the call has completed. */
  int prepare(CallAttempt<?> attempt);

  /** Returns the operation to which shared limits charge the call. */
  Object operationHolder(Call<?> call);

  /** Returns a header of the request itself, or null if it has none with that name. */
  @Nullable String header(Call<?> call, String name);

  /** Adds the names for which {@link #header} may have a value, in lower case. */
  default void addHeaderNames(Call<?> call, Collection<String> names) {}

  /** Returns the reason why the calling node denies the call, or null if it does not. */
  @Nullable String denial(Call<?> call);

  /** Returns whether the service queues its calls by priority. */
  boolean queuesByPriority();

  /** Returns whether the caller infers overload from results, because replies report no level. */
  boolean infersOverload(Call<?> call);

  /** Returns whether the latest response implied overload; see {@link #infersOverload}. */
  boolean wasOverloaded(Call<?> call);

  /** Returns a hash of the resource whose overload is inferred separately from that of others. */
  default int resourceOf(Call<?> call) {
    return 0;
  }

  /** Returns the reason why the call cannot be hedged, or null if it can. */
  @Nullable HedgeExclusion hedgeExclusion(Call<?> call);

  /** Returns whether the call may be sent to another cluster. */
  boolean mayLeaveCluster(Call<?> call);

  /**
   * Returns a sentence with a leading space on why the call cannot fail over, or an empty string.
   */
  String describeNoFailover(Call<?> call);

  /** Returns a sentence that explains why the service has no endpoints. */
  String describeNoEndpoints();

  /** Returns the advice that replaces the error code's suggested fix, or null if that applies. */
  default @Nullable String advice(FailureCode code) {
    return null;
  }

  /** Returns whether the request can be sent again and the reply is complete. */
  boolean canMirror(Call<?> call, Object reply);

  /** Returns the message for a mirrored copy of the call. */
  <C> C mirroredMessage(Call<C> call);

  /** Serializes the message for a tap. Throws if it cannot be serialized. */
  <C> byte[] messageJson(Call<C> call, DiagnosticJson json);

  /**
   * Serializes a reply. Throws if it cannot be serialized.
   *
   * @param forTap whether to omit the content in which no contract marks the secrets
   */
  byte[] replyJson(Call<?> call, Object reply, boolean forTap, DiagnosticJson json);
}
