package io.actormesh.throttle.share;

/**
 * The largest holder of a limit that is rejecting work.
 *
 * @param limit the name of the limit
 * @param capacity the value of the limit
 * @param operation the operation, or an empty string if the holder has none
 * @param key the entity key that holds most of the operation's part, or an empty string
 * @param held a lower bound of the holder's part, in the unit of the limit
 */
public record LimitHolder(
    String limit, long capacity, String service, String operation, String key, long held) {

  /** Returns {@code service/operation}. It omits the key, which other clients must not learn. */
  public String path() {
    return operation.isEmpty() ? service : service + "/" + operation;
  }
}
