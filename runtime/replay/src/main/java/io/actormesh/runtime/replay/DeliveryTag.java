package io.actormesh.runtime.replay;

/**
 * The place of a call in a delivery, which is sent with the call.
 *
 * @param deliveryId the ID from which keys are derived. If the target is not an entity, it is the
 *     ID for the calls that the receiving service makes
 * @param call a hash that identifies the handler's call in error messages
 * @param nested whether a service makes this call on behalf of the handler's call
 * @param named whether a step name or an explicit key identifies the call
 * @param position the number that this call has, or would have without its step name, among the
 *     unnamed calls to the same operation and entity; 0 if the key alone identifies the call
 * @param occurrence the same number among the unnamed calls with the same content
 * @param unnamedId the value that {@code deliveryId} would have if the handler's call to a
 *     stateless service had no step name. For a later unnamed call of a workflow's action to an
 *     entity, it is the key of the first one. Otherwise, it is an empty string
 */
public record DeliveryTag(
    String deliveryId,
    DeliveryAttempt attempt,
    int call,
    boolean nested,
    boolean named,
    int position,
    int occurrence,
    String unnamedId,
    CallContent content) {}
