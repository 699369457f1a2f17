package io.actormesh.manual;

import io.actormesh.runtime.call.CallContext;
import java.util.Optional;

/** The code of docs/how-to/secure-the-ingress.md. */
final class SecureTheIngressSnippets {

  Optional<String> identity() {
    Optional<String> user = CallContext.current().map(CallContext::identity);
    return user;
  }
}
