package io.actormesh.runtime.context;

import io.actormesh.membership.logging.NonBlockingLogger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reports the calls that a service makes without a context although they may belong to a request,
 * once for each calling service and called operation. This class is thread-safe.
 */
public final class LostContexts {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LostContexts.class);

  private final Predicate<String> serving;
  private final Set<List<String>> reported = ConcurrentHashMap.newKeySet();

  /**
   * Creates a reporter.
   *
   * @param serving returns whether a service on this node has unanswered calls
   */
  public LostContexts(Predicate<String> serving) {
    this.serving = serving;
  }

  /**
   * Checks a call that has no context.
   *
   * @param owner the service to which the client belongs, or null
   * @param target the called service and operation
   */
  public void check(@Nullable String owner, String target) {
    WorkScope scope = WorkScope.current();
    String service = scope == null || scope.service() == null ? owner : scope.service();
    boolean hidden = scope != null && scope.origin() != null;
    if (service == null || service.isEmpty() || !(hidden || serving.test(service))) {
      return;
    }
    if (reported.add(List.of(service, target))) {
      LOG.warn(
          "A call from {} to {} has no identity, trace, request ID or deadline, because its request"
              + " is unknown. This happens in an unstashed message, in a message without a replyTo,"
              + " and on the application's own threads and futures. Use client.onBehalfOf(replyTo),"
              + " or client.asService() if the call belongs to no request. This warning is"
              + " logged once.",
          service,
          target);
    }
  }
}
