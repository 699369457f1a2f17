package io.actormesh.runtime.external;

/**
 * Allows applications to set the {@code Host} header of a request. The JDK's request builder
 * accepts it only if a system property is set before the builder is first used in the process.
 */
final class HostHeader {

  private static final String PROPERTY = "jdk.httpclient.allowRestrictedHeaders";

  private HostHeader() {}

  static void allow() {
    String allowedHeaders = System.getProperty(PROPERTY, "");
    if (!allowedHeaders.contains("host")) {
      System.setProperty(PROPERTY, allowedHeaders.isEmpty() ? "host" : allowedHeaders + ",host");
    }
  }
}
