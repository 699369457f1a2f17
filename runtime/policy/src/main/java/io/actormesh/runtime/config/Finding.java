package io.actormesh.runtime.config;

/**
 * An error or warning about the configuration.
 *
 * @param severity whether the finding prevents the node from starting
 * @param path the configuration key, such as {@code actormesh.ingress.max-body}, or the name of an
 *     environment variable
 * @param origin where the value was set, such as {@code application.conf:12}; empty if unknown
 * @param problem a description of the problem, without a trailing period
 * @param fix how to fix the problem; empty if the description is sufficient
 */
public record Finding(Severity severity, String path, String origin, String problem, String fix) {

  /** The severity of a finding, which determines whether the node can start. */
  public enum Severity {
    /** The node does not start. */
    ERROR,
    /** The node logs the finding and starts. */
    WARNING
  }

  /** Creates an error, which prevents the node from starting. */
  public static Finding error(String path, String origin, String problem, String fix) {
    return new Finding(Severity.ERROR, path, origin, problem, fix);
  }

  /** Creates a warning, which is logged but does not prevent the node from starting. */
  public static Finding warning(String path, String origin, String problem, String fix) {
    return new Finding(Severity.WARNING, path, origin, problem, fix);
  }

  /** Returns the path, origin, problem and fix on a single line. */
  @Override
  public String toString() {
    String location = origin.isEmpty() ? "" : " (" + origin + ")";
    String advice = fix.isEmpty() ? "" : ". " + fix;
    return path + location + ": " + problem + advice;
  }
}
