package io.actormesh.runtime.access;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.OutsideRequest;
import io.actormesh.runtime.link.CallingNode;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a request for stored data, with everything that access rules match against. The
 * component names are part of the wire format.
 *
 * @param caller the calling service, ingress or node
 * @param identity the authenticated user, or null
 * @param certificate the names in the calling node's certificate
 */
public record CallOrigin(
    String caller,
    @Nullable String identity,
    String node,
    String address,
    long incarnation,
    Set<String> certificate) {

  /**
   * Determines the caller in the same way as for a call.
   *
   * @param owner the caller if there is no context
   * @param context the call that is being served, or null
   */
  public static CallOrigin of(CallingNode self, String owner, @Nullable CallContext context) {
    String caller =
        context == null || OutsideRequest.isOutside(context)
            ? owner
            : context.service().isEmpty() ? context.caller() : context.service();
    return new CallOrigin(
        caller,
        context == null ? null : context.identity(),
        self.name(),
        self.address(),
        self.incarnation(),
        self.identity().certificate());
  }
}
