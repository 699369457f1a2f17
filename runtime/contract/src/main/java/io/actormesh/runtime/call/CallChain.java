package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * The calls on whose behalf a nested call is made. A one-way message starts a new chain.
 *
 * @param depth the number of these calls
 * @param awaited the number of the most recent ones that are known to wait for the nested call,
 *     because it has inherited their deadline
 * @param path their operations as {@code service/operation}, each preceded by a space. An operation
 *     appears once, at the position of its latest call, so a cycle does not lengthen the path
 * @param root the number that the calls on behalf of one first call share
 * @hidden
 */
@ApiStatus.Internal
public record CallChain(long depth, long awaited, String path, long root) {

  public static final CallChain NONE = new CallChain(0, 0, "", 0);

  /** The length beyond which a path loses its oldest operations. */
  private static final int MAX_PATH_LENGTH = 1024;

  public CallChain {
    if (path.length() > MAX_PATH_LENGTH) {
      int start = path.indexOf(' ', path.length() - MAX_PATH_LENGTH);
      path = start < 0 ? "" : path.substring(start);
    }
  }

  /** Returns the chain that consists of one call to the given operation. */
  public static CallChain of(String service, String operation) {
    return new CallChain(1, 1, " " + service + "/" + operation, 0);
  }

  /** Returns this chain as the start of a tree of calls. */
  public CallChain withRoot(long number) {
    return new CallChain(depth, awaited, path, number);
  }

  public boolean isEmpty() {
    return depth == 0;
  }

  /** Returns this chain followed by a result of {@link #of}. */
  public CallChain followedBy(CallChain call) {
    if (isEmpty()) {
      return call;
    }
    int earlier = path.endsWith(call.path) ? path.length() - call.path.length() : indexOf(call);
    String others =
        earlier < 0
            ? path
            : path.substring(0, earlier) + path.substring(earlier + call.path.length());
    return new CallChain(depth + 1, awaited + 1, others + call.path, root);
  }

  private int indexOf(CallChain call) {
    int index = path.indexOf(call.path);
    while (index >= 0 && !path.startsWith(" ", index + call.path.length())) {
      index = path.indexOf(call.path, index + 1);
    }
    return index;
  }

  /**
   * Returns the chain of a call with its own deadline, for which the parent may or may not wait.
   */
  public CallChain detached() {
    return awaited == 0 ? this : new CallChain(depth, 0, path, root);
  }

  /** Returns whether a call to the given service is known to wait for the nested call. */
  public boolean isAwaitedBy(String service) {
    int i = path.lastIndexOf(' ');
    for (long left = awaited; left > 0 && i >= 0; left--) {
      if (path.startsWith(service, i + 1) && path.startsWith("/", i + 1 + service.length())) {
        return true;
      }
      i = path.lastIndexOf(' ', i - 1);
    }
    return false;
  }

  /** Returns the path to a further call, as in {@code a/get -> b/get -> a/get}. */
  public String describe(CallChain call) {
    // The path may come from another node, and must not forge a log line.
    return (path + call.path).strip().replaceAll("[^ -~]", "?").replace(" ", " -> ");
  }
}
