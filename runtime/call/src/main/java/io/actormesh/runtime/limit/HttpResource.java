package io.actormesh.runtime.limit;

/**
 * The holder that stands for an operation if requests have only a method and a path. It separates
 * paths such as {@code /api/events} and {@code /api/orders/17} in a shared limit. Its text omits
 * the path, which other clients must not learn.
 *
 * @param pathHash the hash of the first three segments, up to the first one that looks like an ID
 */
public record HttpResource(String operation, int pathHash) {
  private static final int MAX_SEGMENTS = 3;

  /** Returns the holder of a request target, which may include a query. */
  public static HttpResource of(String operation, String target) {
    int query = target.indexOf('?');
    int length = query < 0 ? target.length() : query;
    int end = 0;
    for (int i = 0; i < MAX_SEGMENTS && end < length; i++) {
      int slash = target.indexOf('/', end + 1);
      int next = slash < 0 ? length : Math.min(slash, length);
      if (isId(target.substring(end + 1, next))) {
        break;
      }
      end = next;
    }
    return new HttpResource(operation, target.substring(0, end).hashCode());
  }

  /**
   * Returns a hash of the operation and of all segments that do not look like an ID. It separates
   * {@code /orders/17/charge} from {@code /orders/17/refund}.
   */
  public static int templateHash(String operation, String target) {
    int query = target.indexOf('?');
    int hash = operation.hashCode();
    for (String segment : (query < 0 ? target : target.substring(0, query)).split("/", -1)) {
      hash = 31 * hash + (isId(segment) ? 0 : segment.hashCode());
    }
    return hash;
  }

  private static boolean isId(String segment) {
    boolean version = segment.length() <= 3 && segment.startsWith("v");
    return !version && segment.chars().anyMatch(Character::isDigit);
  }

  @Override
  public String toString() {
    return operation;
  }
}
