package io.actormesh.manual;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/secure-the-ingress.md. */
final class SecureTheIngressSnippets {

  Optional<String> identity(ActorRef<?> replyTo) {
    Optional<String> user = MeshRequest.of(replyTo).context().map(CallContext::identity);
    return user;
  }
}
