package io.actormesh.manual;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/secure-the-ingress.md. */
final class SecureTheIngressSnippets {

  Optional<String> identity(ActorRef<?> replyTo) {
    Optional<String> user = MeshRequest.of(replyTo).context().map(CallContext::identity);
    return user;
  }

  interface Sessions {
    CompletionStage<Optional<String>> userOf(String token);
  }

  void authenticate(MeshNodeBuilder node, Sessions sessions) {
    node.authenticator(
        List.of(AuthenticationScheme.header("X-Session")),
        (headers, clients) ->
            headers
                .firstValue("X-Session")
                .map(sessions::userOf)
                .orElse(CompletableFuture.completedFuture(Optional.empty()))
                .thenApply(user -> user.map(name -> HttpCaller.of(name, "customer"))));
  }
}
