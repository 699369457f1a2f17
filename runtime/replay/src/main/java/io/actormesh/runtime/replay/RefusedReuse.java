package io.actormesh.runtime.replay;

/**
 * A request that was refused because another request of its delivery has used its step name or
 * idempotency key. The hashes are stored, so their computation must not change.
 *
 * @param step the hash of the delivery's ID and the step's identity
 * @param request the hash of these two and the request's content
 */
public record RefusedReuse(int step, int request) {
  static RefusedReuse of(String delivery, String step, String content) {
    return new RefusedReuse(
        DerivedIds.shortHash(delivery, step), DerivedIds.shortHash(delivery, step, content));
  }
}
