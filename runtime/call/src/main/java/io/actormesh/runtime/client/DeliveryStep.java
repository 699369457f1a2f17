package io.actormesh.runtime.client;

import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.MessageFingerprint;
import java.util.concurrent.CompletableFuture;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The identity that a client gives its calls within a delivery.
 *
 * @param name the step name, or null
 * @param implicit whether the name is that of a workflow's step, and not one that the action has
 *     set. It then identifies only the first call to each target
 * @param limit the limit of the step, or null
 * @param type the fingerprint of {@code content}, or null to compare the call's own message
 * @param content the value to compare instead of a message with an encoded payload
 * @hidden
 */
@ApiStatus.Internal
public record DeliveryStep(
    @Nullable String name,
    boolean implicit,
    @Nullable StepLimit limit,
    @Nullable MessageFingerprint type,
    @Nullable Object content) {
  public static final DeliveryStep UNNAMED = new DeliveryStep(null, false, null, null, null);

  /** Checks a step name and returns its step. */
  public static DeliveryStep named(String name, @Nullable StepLimit limit) {
    return new DeliveryStep(DeliveryScope.requireStep(name), false, limit, null, null);
  }

  /** Returns the identity of the unnamed calls of a workflow's step. */
  public static DeliveryStep ofWorkflowStep(String name) {
    return new DeliveryStep(name, true, null, null, null);
  }

  /** Returns whether the application has named the calls. */
  boolean isNamed() {
    return name != null && !implicit;
  }

  /** Returns a copy that compares the given value instead of the call's message. */
  public DeliveryStep comparing(@Nullable MessageFingerprint valueType, Object value) {
    return new DeliveryStep(name, implicit, limit, valueType, value);
  }

  /** Returns a client whose calls have this identity. */
  public <C> ServiceClient<C> applyTo(ServiceClient<C> client) {
    return client instanceof RoutedClient<C> routed
        ? routed.with(routed.defaults().withStep(this))
        : client;
  }

  /** Returns the delivery to which a call on this thread would belong, or null. */
  public static @Nullable DeliveryScope scopeOf(ServiceClient<?> client) {
    return scopeOf(
        client instanceof RoutedClient<?> routed
            ? routed.defaults().binding()
            : RequestBinding.INTERNAL);
  }

  /** Returns the delivery to which a call with the binding would belong, or null. */
  public static @Nullable DeliveryScope scopeOf(RequestBinding binding) {
    return DeliveryScope.forCallFrom(binding.parent());
  }

  /**
   * Returns a new future for the converted result of a call, which {@link StepOutcome#of} accepts
   * in its place.
   */
  public static <T> CompletableFuture<T> futureFor(CompletableFuture<?> call) {
    CompletableFuture<T> result = call.newIncompleteFuture();
    if (call instanceof MeshFuture<?> original && result instanceof MeshFuture<T> converted) {
      converted.limitedStep = original.limitedStep;
    }
    return result;
  }
}
