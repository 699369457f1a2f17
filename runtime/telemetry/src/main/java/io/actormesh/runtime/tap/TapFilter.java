package io.actormesh.runtime.tap;

/**
 * The filter of a tap. An empty string matches any value.
 *
 * @param service the name of the called service
 * @param operation the name of the called operation
 * @param caller the calling service or node
 * @param outcome {@code OK}, a failure code, or {@code failed} to match any failure
 * @param bodies whether request and reply bodies are captured
 */
public record TapFilter(
    String service, String operation, String caller, String outcome, boolean bodies) {

  /** The {@link TappedCall#outcome} of a successful call. */
  public static final String OK = "OK";

  private static final String FAILED = "failed";

  boolean matches(
      String calledService, String calledOperation, String actualCaller, String actualOutcome) {
    return matchesField(service, calledService)
        && matchesField(operation, calledOperation)
        && matchesField(caller, actualCaller)
        && (matchesField(outcome, actualOutcome)
            || (outcome.equals(FAILED) && !actualOutcome.equals(OK)));
  }

  private static boolean matchesField(String expected, String actual) {
    return expected.isEmpty() || expected.equals(actual);
  }
}
