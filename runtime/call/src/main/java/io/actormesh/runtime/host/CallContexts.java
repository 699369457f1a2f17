package io.actormesh.runtime.host;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.StubbedRequests;
import io.actormesh.runtime.host.instance.ReplyRef;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/** Looks up the context of the call that a reply reference belongs to. */
public final class CallContexts {

  private CallContexts() {}

  /**
   * Returns the context of the call that {@code replyTo} belongs to, even after the call has
   * completed. The result is empty if {@code replyTo} is not the reply reference of a call served
   * by this process.
   *
   * <p>Superseded by {@code MeshRequest.of(replyTo).context()}.
   */
  @ApiStatus.Obsolete
  public static Optional<CallContext> of(ActorRef<?> replyTo) {
    return ReplyRef.toClassic(replyTo) instanceof ReplyRef ref
        ? Optional.of(ref.context())
        : StubbedRequests.contextOf(replyTo);
  }
}
