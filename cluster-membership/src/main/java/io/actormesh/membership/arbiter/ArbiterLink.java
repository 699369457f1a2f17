package io.actormesh.membership.arbiter;

import java.util.Optional;
import java.util.function.Consumer;

/** The lease protocol's access to the arbiter, which never blocks. */
@FunctionalInterface
public interface ArbiterLink {

  /**
   * Sends a request. The callback runs later on the protocol's thread, without a value on a
   * failure.
   */
  void exchange(ArbiterRequest request, Consumer<Optional<ArbiterReply>> onReply);
}
