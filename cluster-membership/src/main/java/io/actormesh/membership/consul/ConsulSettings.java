package io.actormesh.membership.consul;

import io.actormesh.runtime.tls.ClientFiles;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the Consul integration, from {@code actormesh.consul}.
 *
 * @param address the URL of the local agent, such as {@code https://127.0.0.1:8501}
 * @param token the ACL token sent with every request, or empty for the anonymous token
 * @param tokenFile a file that provides the token instead; it is read before each request, so the
 *     token can be rotated
 * @param datacenter the datacenter to query, or empty for the agent's datacenter
 * @param tls the certificate files for HTTPS
 * @param timeout the timeout of one request
 * @param checkTtl how long an entry stays in rotation without an update from its node
 * @param deregisterAfter how long after the TTL expires Consul removes the entry; Consul's minimum
 *     is one minute
 * @param publish whether exposed services are registered in Consul
 * @param tags the tags of published services
 */
public record ConsulSettings(
    URI address,
    Optional<String> token,
    Optional<Path> tokenFile,
    Optional<String> datacenter,
    ClientFiles tls,
    Duration timeout,
    Duration checkTtl,
    Duration deregisterAfter,
    boolean publish,
    List<String> tags) {

  public ConsulSettings {
    tags = List.copyOf(tags);
  }

  /**
   * Creates settings without a client certificate.
   *
   * @param authority the PEM file with the CA certificates that are used to verify Consul's
   *     certificate
   */
  public ConsulSettings(
      URI address,
      Optional<String> token,
      Optional<Path> tokenFile,
      Optional<String> datacenter,
      Optional<Path> authority,
      Duration timeout,
      Duration checkTtl,
      Duration deregisterAfter,
      boolean publish,
      List<String> tags) {
    this(
        address,
        token,
        tokenFile,
        datacenter,
        ClientFiles.trusting(authority),
        timeout,
        checkTtl,
        deregisterAfter,
        publish,
        tags);
  }

  /** Returns the agent's address only, because the token is a secret. */
  @Override
  public String toString() {
    return "Consul at " + address;
  }
}
